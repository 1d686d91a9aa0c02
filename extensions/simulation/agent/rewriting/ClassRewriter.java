package tabletproof;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites the methods of a class. One of the frontend also gets a repeatable hash code and a static initialiser. */
final class ClassRewriter extends ClassVisitor implements Opcodes {
    private static final String HASH = "tabletproof$hash";
    private final String type;
    private final boolean isOwn;
    private boolean needsHash;
    private boolean hasStaticState;
    private boolean hasInitialiser;

    ClassRewriter(ClassVisitor next, String type) {
        super(ASM9, next);
        this.type = type;
        isOwn = Hooks.isOwn(type);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        // The codecs of protobuf messages are generated from all their fields.
        boolean isMessage = name.startsWith(Hooks.OWN + "proto/");
        needsHash = isOwn && !isMessage && (access & ACC_INTERFACE) == 0 && parent.equals("java/lang/Object");
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        hasStaticState |= isOwn && (access & (ACC_STATIC | ACC_FINAL)) == ACC_STATIC;
        return super.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        needsHash &= !(name.equals("hashCode") && descriptor.equals("()I"));
        hasInitialiser |= name.equals("<clinit>");
        int kept = isOwn ? access & ~ACC_SYNCHRONIZED : access;
        MethodVisitor next = super.visitMethod(kept, name, descriptor, signature, thrown);
        MethodVisitor rewriter = new CallRewriter(new MethodRewriter(next, type, access, name, descriptor), type);
        rewriter = isOwn ? new LockRewriter(rewriter, type, name) : rewriter;
        return Hooks.mayCatchReset(type) || Hooks.swallows(type) ? new CatchRewriter(rewriter, type) : rewriter;
    }

    @Override
    public void visitEnd() {
        if (hasStaticState && !hasInitialiser) {
            addInitialiser();
        }
        if (needsHash) {
            addHashCode();
        }
        super.visitEnd();
    }

    /** {@link Heap} learns of a class by its initialiser. */
    private void addInitialiser() {
        MethodVisitor code = visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
        code.visitCode();
        code.visitInsn(RETURN);
        code.visitMaxs(0, 0);
    }

    /** Adds `return hash = Dice.identity(this, hash)`. */
    private void addHashCode() {
        super.visitField(ACC_PRIVATE | ACC_TRANSIENT | ACC_SYNTHETIC, HASH, "I", null, null);
        MethodVisitor code = super.visitMethod(ACC_PUBLIC | ACC_SYNTHETIC, "hashCode", "()I", null, null);
        code.visitCode();
        code.visitVarInsn(ALOAD, 0);
        code.visitInsn(DUP);
        code.visitInsn(DUP);
        code.visitFieldInsn(GETFIELD, type, HASH, "I");
        code.visitMethodInsn(INVOKESTATIC, "tabletproof/Dice", "identity", "(Ljava/lang/Object;I)I", false);
        code.visitInsn(DUP_X1);
        code.visitFieldInsn(PUTFIELD, type, HASH, "I");
        code.visitInsn(IRETURN);
        code.visitMaxs(3, 1);
    }
}
