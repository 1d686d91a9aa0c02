package tabletproof;

import jdk.internal.org.objectweb.asm.ClassVisitor;
import jdk.internal.org.objectweb.asm.FieldVisitor;
import jdk.internal.org.objectweb.asm.MethodVisitor;
import jdk.internal.org.objectweb.asm.Opcodes;

/** Rewrites the methods of a class. One of the frontend also gets a repeatable hash code and a static initialiser. */
final class ClassRewriter extends ClassVisitor implements Opcodes {
    /** The copy of ASM in JDK 17 has no constant for its version 9. */
    static final int API = Runtime.version().feature() < 19 ? ASM8 : 9 << 16;

    private static final String HASH = "tabletproof$hash";
    private final String type;
    private final boolean isOwn;
    private boolean needsHash;
    private boolean hasStaticState;
    private boolean hasInitialiser;

    ClassRewriter(ClassVisitor next, String type) {
        super(API, next);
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

    /** Unseals the class, since the ASM of JDK 17 refuses sealed ones. Later JDKs do not have this method. */
    @SuppressWarnings("deprecation")
    public void visitPermittedSubclassExperimental(String name) {}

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
        return new CallRewriter(new MethodRewriter(next, type, access, name, descriptor), type);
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
