package tabletproof;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Optional;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds calls of the agent where a method begins and ends, and where it takes a monitor. */
final class MethodRewriter extends MethodVisitor implements Opcodes {
    private static final Method ENTER = Hooks.handler(Monitors.class, "enter");
    private static final Method EXIT = Hooks.handler(Monitors.class, "exit");
    private static final Method INITIALISING = Hooks.handler(Heap.class, "initialising");
    private static final Method INITIALISED = Hooks.handler(Heap.class, "initialised");
    /** Room on the stack for the arguments of any handler. */
    private static final int MORE_STACK = 8;

    private final String type;
    private final int access;
    private final String name;
    private final String descriptor;
    private final Hooks.Hook hook;
    private final Label body = new Label();
    private final ArrayDeque<Method> atExit = new ArrayDeque<>(2);

    MethodRewriter(MethodVisitor next, String type, int access, String name, String descriptor) {
        super(ASM9, next);
        this.type = type;
        this.access = access;
        this.name = name;
        this.descriptor = descriptor;
        boolean isRun = Hooks.isOwn(type) && !isStatic() && name.equals("run") && descriptor.equals("()V");
        hook = isRun ? Hooks.RUN : Hooks.take(type, name, descriptor);
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        if (hook != null && !name.equals("<init>")) {
            callHook();
        }
        if (Hooks.isOwn(type)) {
            beginOwn();
        }
        mv.visitLabel(body);
    }

    private void beginOwn() {
        if (name.equals("<clinit>")) {
            pushOwner();
            call(INITIALISING);
            atExit.push(INITIALISED);
        }
        if ((access & ACC_SYNCHRONIZED) != 0) {
            pushOwner();
            enterMonitor();
            atExit.push(EXIT);
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == MONITORENTER && Hooks.isOwn(type)) {
            enterMonitor();
        } else if (opcode == MONITOREXIT && Hooks.isOwn(type)) {
            mv.visitInsn(POP);
            call(EXIT);
        } else {
            if (opcode >= IRETURN && opcode <= RETURN) {
                end();
            }
            mv.visitInsn(opcode);
        }
    }

    private void end() {
        // A constructor may hand `this` on only when it is done.
        if (hook != null && name.equals("<init>")) {
            callHook();
        }
        for (Method handler : atExit) {
            call(handler);
        }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        if (!atExit.isEmpty()) {
            Label thrown = new Label();
            mv.visitLabel(thrown);
            mv.visitTryCatchBlock(body, thrown, thrown, null);
            mv.visitFrame(F_FULL, 0, null, 1, new Object[] {"java/lang/Throwable"});
            end();
            mv.visitInsn(ATHROW);
        }
        mv.visitMaxs(stack + MORE_STACK, locals);
    }

    /** Calls a handler with as many of `this` and the arguments as it takes. */
    static void delegate(MethodVisitor code, Method handler) {
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(handler)) {
            code.visitVarInsn(parameter.getOpcode(ILOAD), slot);
            slot += parameter.getSize();
        }
        call(code, handler);
    }

    private void callHook() {
        delegate(mv, hook.handler);
        if (hook.handler.getReturnType() != void.class) {
            returnUnlessNull();
        }
        if (hook.atExit != null) {
            atExit.push(hook.atExit);
        }
    }

    private void returnUnlessNull() {
        Label original = new Label();
        Type result = Type.getReturnType(descriptor);
        Class<?> given = hook.handler.getReturnType();
        mv.visitInsn(DUP);
        mv.visitJumpInsn(IFNULL, original);
        if (given == Long.class) {
            mv.visitMethodInsn(INVOKEVIRTUAL, "java/lang/Long", "longValue", "()J", false);
        } else if (given == Boolean.class) {
            mv.visitMethodInsn(INVOKEVIRTUAL, "java/lang/Boolean", "booleanValue", "()Z", false);
        } else if (given == Optional.class) {
            mv.visitMethodInsn(INVOKEVIRTUAL, "java/util/Optional", "get", "()Ljava/lang/Object;", false);
            mv.visitTypeInsn(CHECKCAST, result.getInternalName());
        } else if (given == Object.class) {
            mv.visitInsn(result.getSort() == Type.OBJECT ? ACONST_NULL : ICONST_0);
        }
        mv.visitInsn(result.getOpcode(IRETURN));
        mv.visitLabel(original);
        mv.visitFrame(F_SAME1, 0, null, 1, new Object[] {"java/lang/Object"});
        mv.visitInsn(POP);
    }

    private void pushOwner() {
        if (isStatic()) {
            mv.visitLdcInsn(Type.getObjectType(type));
        } else {
            mv.visitVarInsn(ALOAD, 0);
        }
    }

    /** The monitors inside the lock manager are a part of the locks that it grants. */
    private void enterMonitor() {
        mv.visitLdcInsn(type.startsWith(ManagedLocks.PACKAGE) ? "" : Frames.simpleName(type));
        mv.visitLdcInsn(Frames.nameOf(type, name));
        call(ENTER);
    }

    private void call(Method handler) {
        call(mv, handler);
    }

    private static void call(MethodVisitor code, Method handler) {
        String owner = Type.getInternalName(handler.getDeclaringClass());
        code.visitMethodInsn(INVOKESTATIC, owner, handler.getName(), Type.getMethodDescriptor(handler), false);
    }

    private boolean isStatic() {
        return (access & ACC_STATIC) != 0;
    }
}
