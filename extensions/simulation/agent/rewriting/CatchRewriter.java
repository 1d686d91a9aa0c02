package tabletproof;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Begins each `catch` with {@link Unwinding#check}. Otherwise a loop would go on at a reset, or end the JVM.
 * One that takes whatever comes also shows that to {@link Exceptions}.
 */
final class CatchRewriter extends MethodVisitor implements Opcodes {
    private final MethodVisitor next;
    private final String owner;
    /** Only the code of a method with handlers is collected. They come before its instructions. */
    private MethodNode code;

    CatchRewriter(MethodVisitor next, String owner) {
        super(ASM9, next);
        this.next = next;
        this.owner = owner;
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        if (code == null) {
            code = new MethodNode(ASM9, 0, "", "()V", null, null);
            mv = code;
        }
        mv.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitEnd() {
        if (code == null) {
            next.visitEnd();
            return;
        }
        insertChecks();
        code.accept(new MethodVisitor(ASM9, next) {
            @Override
            public void visitCode() {
                // The next visitor has been told already.
            }
        });
    }

    private void insertChecks() {
        Set<LabelNode> done = new HashSet<>();
        for (TryCatchBlockNode block : code.tryCatchBlocks) {
            if (block.type != null && !closesResource(block) && done.add(block.handler)) {
                AbstractInsnNode first = block.handler;
                while (first.getOpcode() < 0) {
                    first = first.getNext();
                }
                code.instructions.insertBefore(first, checksFor(block.type));
            }
        }
    }

    private InsnList checksFor(String caught) {
        InsnList checks = new InsnList();
        if (Hooks.mayCatchReset(owner)) {
            checks.add(new MethodInsnNode(INVOKESTATIC, "tabletproof/Unwinding", "check", "()V", false));
        }
        if (Exceptions.isCatchAll(caught)) {
            checks.add(new InsnNode(DUP));
            String descriptor = "(Ljava/lang/Throwable;)V";
            checks.add(new MethodInsnNode(INVOKESTATIC, "tabletproof/Exceptions", "caught", descriptor, false));
        }
        return checks;
    }

    /** Compilers make a `catch` of a try with resources, which closes them or throws at once. It is meant as a `finally`. */
    private static boolean closesResource(TryCatchBlockNode block) {
        AbstractInsnNode node = block.handler;
        while (node != null && !callsOrLeaves(node)) {
            node = node.getNext();
        }
        boolean closes = node instanceof MethodInsnNode && ((MethodInsnNode) node).name.equals("close");
        return block.type.equals("java/lang/Throwable") && (closes || (node != null && node.getOpcode() == ATHROW));
    }

    private static boolean callsOrLeaves(AbstractInsnNode node) {
        if (node instanceof MethodInsnNode) {
            return !((MethodInsnNode) node).owner.startsWith("tabletproof/");
        }
        int opcode = node.getOpcode();
        return opcode == GOTO || opcode == ATHROW || (opcode >= IRETURN && opcode <= RETURN);
    }
}
