package tabletproof;

import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.Opcodes;
import jdk.internal.org.objectweb.asm.tree.AbstractInsnNode;
import jdk.internal.org.objectweb.asm.tree.ClassNode;
import jdk.internal.org.objectweb.asm.tree.InsnList;
import jdk.internal.org.objectweb.asm.tree.InsnNode;
import jdk.internal.org.objectweb.asm.tree.LdcInsnNode;
import jdk.internal.org.objectweb.asm.tree.MethodInsnNode;
import jdk.internal.org.objectweb.asm.tree.MethodNode;

/** Inserts calls of {@link Coverage}. They add no jump, so the stack map frames stay valid. */
final class Probes implements Opcodes {
    /** Two operands and an id. */
    private static final int MORE_STACK = 3;

    private Probes() {}

    static ClassNode parse(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        return type;
    }

    static byte[] insertInto(byte[] bytes) {
        ClassNode type = parse(bytes);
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

    private static int countIn(ClassNode type) {
        int count = 0;
        for (MethodNode method : type.methods) {
            for (SourceLine line : SourceLine.allOf(method)) {
                count += line.probes();
            }
        }
        return count;
    }

    private static void insert(InsnList code, SourceLine line, int firstId) {
        AbstractInsnNode first = line.instructions().get(0);
        // Frames name a new object by the label of its NEW, so nothing may come between the two.
        code.insertBefore(first.getOpcode() == NEW ? first.getNext() : first, call("hit", "(I)V", firstId));
        int id = firstId + 1;
        for (AbstractInsnNode jump : line.conditionalJumps()) {
            code.insertBefore(jump, before(jump.getOpcode(), id));
            id += 2;
        }
    }

    /** Repeats the comparison of a jump on a copy of its operands. */
    private static InsnList before(int jump, int id) {
        String ofNumbers = "(III)V";
        String ofReferences = "(Ljava/lang/Object;Ljava/lang/Object;I)V";
        return switch (jump) {
            case IFEQ, IFNE -> call("equal", ofNumbers, id, DUP, ICONST_0);
            case IFLT, IFGE -> call("less", ofNumbers, id, DUP, ICONST_0);
            case IFGT, IFLE -> call("greater", ofNumbers, id, DUP, ICONST_0);
            case IF_ICMPEQ, IF_ICMPNE -> call("equal", ofNumbers, id, DUP2);
            case IF_ICMPLT, IF_ICMPGE -> call("less", ofNumbers, id, DUP2);
            case IF_ICMPGT, IF_ICMPLE -> call("greater", ofNumbers, id, DUP2);
            case IF_ACMPEQ, IF_ACMPNE -> call("same", ofReferences, id, DUP2);
            default -> call("same", ofReferences, id, DUP, ACONST_NULL);
        };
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
