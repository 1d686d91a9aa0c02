package tabletproof;

import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Leads the frontend's use of locks to {@link JdkLocks} and {@link ManagedLocks}. */
final class LockRewriter extends MethodVisitor implements Opcodes {
    private static final String LOCKS = Hooks.CONCURRENT + "locks/";
    private static final String LOCK_FIRST = "(L" + LOCKS + "Lock;";
    private static final String HANDLER = "tabletproof/JdkLocks";
    private static final Set<String> CALLS = Set.of("lock()V", "lockInterruptibly()V", "unlock()V", "tryLock()Z",
            "tryLock(JLjava/util/concurrent/TimeUnit;)Z");

    private final String type;
    private final String method;
    private final boolean grants;
    /** Locks that were allocated, and whose constructor is still to come. */
    private int unconstructed;
    private boolean hasNewLock;

    LockRewriter(MethodVisitor next, String type, String method) {
        super(ASM9, next);
        this.type = type;
        this.method = method;
        grants = type.equals(ManagedLocks.MANAGER) && method.equals("lock");
    }

    private static boolean isLock(String name) {
        return name.endsWith("Lock") && name.contains("Reentrant");
    }

    /** The lock manager wakes waiters in the order of their threads' hashed ids, which depend on earlier scenarios. */
    private String ordered(String name) {
        return name.equals("java/util/HashSet") && type.startsWith(ManagedLocks.PACKAGE) ? "java/util/LinkedHashSet" : name;
    }

    @Override
    public void visitTypeInsn(int opcode, String name) {
        unconstructed += opcode == NEW && isLock(name) ? 1 : 0;
        mv.visitTypeInsn(opcode, opcode == NEW ? ordered(name) : name);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean constructs = name.equals("<init>");
        if (owner.contains("Lock") || name.contains("Lock") || name.startsWith("lock")) {
            nameTaker();
        }
        if (opcode != INVOKESPECIAL && isLockCall(owner, name, descriptor)) {
            mv.visitMethodInsn(INVOKESTATIC, HANDLER, name, LOCK_FIRST + descriptor.substring(1), false);
        } else {
            mv.visitMethodInsn(opcode, constructs ? ordered(owner) : owner, name, descriptor, isInterface);
        }
        hasNewLock = constructs && unconstructed > 0 && isLock(owner);
        if (hasNewLock) {
            unconstructed--;
            nameLock(Frames.simpleName(type));
        }
    }

    /** A stack for each lock would cost too much, so a method says its name before a call that may take one. */
    private void nameTaker() {
        String taker = Frames.nameOf(type, method);
        if (!Frames.wrapsLock(taker)) {
            mv.visitLdcInsn(taker);
            mv.visitMethodInsn(INVOKESTATIC, HANDLER, "takenBy", "(Ljava/lang/String;)V", false);
        }
    }

    /** A lock may be given back through a method reference. What that captures must have the handler's very type. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Handle called = bootstrap.getName().equals("metafactory") ? (Handle) arguments[1] : null;
        String captures = descriptor;
        if (called != null && isLockCall(called.getOwner(), called.getName(), called.getDesc())) {
            String taken = LOCK_FIRST + called.getDesc().substring(1);
            arguments[1] = new Handle(H_INVOKESTATIC, HANDLER, called.getName(), taken, false);
            captures = descriptor.startsWith("()") ? descriptor : LOCK_FIRST + descriptor.substring(descriptor.indexOf(')'));
        }
        mv.visitInvokeDynamicInsn(name, captures, bootstrap, arguments);
    }

    private static boolean isLockCall(String owner, String name, String descriptor) {
        return owner.endsWith("Lock") && CALLS.contains(name + descriptor)
                && ClassFiles.declarerOf(owner, name + descriptor).startsWith(LOCKS);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (hasNewLock && (opcode == PUTFIELD || opcode == PUTSTATIC) && descriptor.endsWith("Lock;")) {
            nameLock(Frames.simpleName(owner) + "." + name);
        }
        hasNewLock = false;
        mv.visitFieldInsn(opcode, owner, name, descriptor);
    }

    private void nameLock(String name) {
        mv.visitInsn(DUP);
        mv.visitLdcInsn(name);
        mv.visitMethodInsn(INVOKESTATIC, HANDLER, "name", "(Ljava/lang/Object;Ljava/lang/String;)V", false);
    }

    @Override
    public void visitInsn(int opcode) {
        if (grants && opcode == RETURN) {
            mv.visitMethodInsn(INVOKESTATIC, "tabletproof/ManagedLocks", "granted", "()V", false);
        }
        mv.visitInsn(opcode);
    }
}
