package tabletproof;

import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts calls of {@link Coverage}. They add no jump, so the stack map frames stay valid. */
final class Probes implements Opcodes {
    /** Two operands and an id. */
    private static final int MORE_STACK = 3;
    /** In the order of the opcodes, which come in pairs: first those with one operand, then those with two. */
    private static final String[] COMPARISONS = {"equal", "less", "greater"};

    private Probes() {}

    static byte[] insertInto(byte[] bytes) {
        ClassNode type = ClassFiles.parse(bytes);
        int id = Coverage.reserve(type.name, countIn(type));
        for (MethodNode method : type.methods) {
            method.maxStack += MORE_STACK;
            for (SourceLine line : SourceLine.allOf(method)) {
                insert(method.instructions, line, id);
                id += line.probes();
            }
        }
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    static int countIn(ClassNode type) {
        int count = 0;
        for (MethodNode method : type.methods) {
            for (SourceLine line : SourceLine.allOf(method)) {
                count += line.probes();
            }
        }
        return count;
    }

    private static void insert(InsnList code, SourceLine line, int firstId) {
        AbstractInsnNode first = line.instructions.get(0);
        // Frames name a new object by the label of its NEW, so nothing may come between the two.
        code.insertBefore(first.getOpcode() == NEW ? first.getNext() : first, call("hit", "(I)V", firstId));
        int id = firstId + 1;
        for (AbstractInsnNode jump : line.conditionalJumps()) {
            code.insertBefore(jump, before(jump.getOpcode(), id));
            id += 2;
        }
        for (AbstractInsnNode lookUp : line.lookUps()) {
            insertAt(code, (MethodInsnNode) lookUp, id++);
        }
    }

    /** Passes on a copy of what a look-up has returned, or of the container that it is about to walk. */
    private static void insertAt(InsnList code, MethodInsnNode lookUp, int id) {
        String ofObject = "(Ljava/lang/Object;I)V";
        if (LookUps.walksItsReceiver(lookUp)) {
            int[] receiver = lookUp.desc.startsWith("()") ? new int[] {DUP} : new int[] {DUP2, POP};
            code.insertBefore(lookUp, call("found", ofObject, id, receiver));
        } else {
            code.insert(lookUp, call("found", lookUp.desc.endsWith(")Z") ? "(ZI)V" : ofObject, id, DUP));
        }
    }

    /** Repeats the comparison of a jump on a copy of its operands. */
    private static InsnList before(int jump, int id) {
        if (jump >= IF_ACMPEQ) {
            int[] operands = jump <= IF_ACMPNE ? new int[] {DUP2} : new int[] {DUP, ACONST_NULL};
            return call("same", "(Ljava/lang/Object;Ljava/lang/Object;I)V", id, operands);
        }
        int[] operands = jump >= IF_ICMPEQ ? new int[] {DUP2} : new int[] {DUP, ICONST_0};
        return call(COMPARISONS[(jump - IFEQ) / 2 % COMPARISONS.length], "(III)V", id, operands);
    }

    private static InsnList call(String name, String descriptor, int id, int... operands) {
        InsnList code = new InsnList();
        for (int opcode : operands) {
            code.add(new InsnNode(opcode));
        }
        code.add(new LdcInsnNode(id));
        code.add(new MethodInsnNode(INVOKESTATIC, "tabletproof/Coverage", name, descriptor, false));
        return code;
    }
}
