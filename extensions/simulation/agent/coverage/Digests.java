package tabletproof;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Digests of a method and of its lines. They ignore line numbers, the constant pool, and the numbers of lambdas. */
final class Digests {
    private static final Pattern NUMBER = Pattern.compile("\\$\\d+");

    final List<SourceLine> lines;
    private final MethodNode method;
    /** By the index of a node. A label has the place of the instruction after it. */
    private final Place[] places;

    /** An instruction, by the index of its line, its index in that line, and its index in the method. */
    private static final class Place {
        final int line;
        final int inLine;
        final int inMethod;

        Place(int line, int inLine, int inMethod) {
            this.line = line;
            this.inLine = inLine;
            this.inMethod = inMethod;
        }
    }

    Digests(MethodNode method) {
        this.method = method;
        lines = SourceLine.allOf(method);
        places = new Place[method.instructions.size()];
        int from = 0;
        int count = 0;
        for (int line = 0; line < lines.size(); line++) {
            int inLine = 0;
            for (AbstractInsnNode node : lines.get(line).instructions) {
                int to = method.instructions.indexOf(node) + 1;
                Arrays.fill(places, from, to, new Place(line, inLine++, count++));
                from = to;
            }
        }
        Arrays.fill(places, from, places.length, new Place(lines.size(), 0, count));
    }

    static long checksum(byte[] bytes) {
        CRC32 sum = new CRC32();
        sum.update(bytes);
        return sum.getValue();
    }

    /** The compiler numbers lambdas, accessors and anonymous classes through a whole file. */
    static String unnumbered(String name) {
        return name.indexOf('$') < 0 ? name : NUMBER.matcher(name).replaceAll("");
    }

    /** It does not depend on where lines are wrapped, or on the names of variables. */
    long ofMethod() {
        StringBuilder text = new StringBuilder(unnumbered(method.desc)).append(method.access);
        for (SourceLine line : lines) {
            for (AbstractInsnNode node : line.instructions) {
                append(text, node).append(slotOf(node));
                labelsOf(node).forEach(label -> text.append(' ').append(placeOf(label).inMethod));
            }
        }
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            text.append(List.of(placeOf(block.start).inMethod, placeOf(block.end).inMethod));
        }
        return checksum(Driver.bytes(text.toString()));
    }

    /** It does not depend on other lines: a new variable shifts the slots of others, so it takes their names. */
    long ofLine(SourceLine line) {
        StringBuilder text = new StringBuilder();
        for (AbstractInsnNode node : line.instructions) {
            append(text, node).append(slotOf(node) < 0 ? "" : variableOf(node));
            for (LabelNode label : labelsOf(node)) {
                text.append(' ').append(placeOf(label).line == placeOf(node).line ? placeOf(label).inLine : -1);
            }
        }
        return checksum(Driver.bytes(text.toString()));
    }

    /** The indices of the lines that it jumps to. */
    String targetsOf(SourceLine line) {
        StringJoiner targets = new StringJoiner(" ");
        for (AbstractInsnNode node : line.instructions) {
            labelsOf(node).forEach(label -> targets.add(String.valueOf(placeOf(label).line)));
        }
        return targets.toString();
    }

    private StringBuilder append(StringBuilder text, AbstractInsnNode node) {
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            if (placeOf(block.handler) == placeOf(node)) {
                text.append("\ncatch ").append(block.type);
            }
        }
        return text.append('\n').append(node.getOpcode()).append(' ').append(constantOf(node))
                .append(unnumbered(symbolOf(node))).append(' ');
    }

    private Place placeOf(AbstractInsnNode node) {
        return places[method.instructions.indexOf(node)];
    }

    /** The scope of a variable begins after its first store. Those that the compiler adds have no name. */
    private String variableOf(AbstractInsnNode node) {
        int at = placeOf(node).inMethod;
        for (LocalVariableNode each : method.localVariables) {
            if (each.index == slotOf(node) && placeOf(each.start).inMethod <= at + 1 && at < placeOf(each.end).inMethod) {
                return each.name;
            }
        }
        return method.localVariables.isEmpty() ? String.valueOf(slotOf(node)) : "";
    }

    private static int slotOf(AbstractInsnNode node) {
        if (node instanceof IincInsnNode) {
            return ((IincInsnNode) node).var;
        }
        return node instanceof VarInsnNode ? ((VarInsnNode) node).var : -1;
    }

    private static Object constantOf(AbstractInsnNode node) {
        switch (node.getType()) {
            case AbstractInsnNode.INT_INSN:
                return ((IntInsnNode) node).operand;
            case AbstractInsnNode.LDC_INSN:
                return ((LdcInsnNode) node).cst;
            case AbstractInsnNode.IINC_INSN:
                return ((IincInsnNode) node).incr;
            case AbstractInsnNode.TABLESWITCH_INSN:
                return ((TableSwitchInsnNode) node).min;
            case AbstractInsnNode.LOOKUPSWITCH_INSN:
                return ((LookupSwitchInsnNode) node).keys;
            default:
                return "";
        }
    }

    private static String symbolOf(AbstractInsnNode node) {
        if (node instanceof FieldInsnNode) {
            FieldInsnNode field = (FieldInsnNode) node;
            return field.owner + "." + field.name + field.desc;
        } else if (node instanceof MethodInsnNode) {
            MethodInsnNode call = (MethodInsnNode) node;
            return call.owner + "." + call.name + call.desc;
        } else if (node instanceof InvokeDynamicInsnNode) {
            InvokeDynamicInsnNode call = (InvokeDynamicInsnNode) node;
            return call.name + call.desc + Arrays.toString(call.bsmArgs);
        } else if (node instanceof MultiANewArrayInsnNode) {
            MultiANewArrayInsnNode array = (MultiANewArrayInsnNode) node;
            return array.desc + array.dims;
        }
        return node instanceof TypeInsnNode ? ((TypeInsnNode) node).desc : "";
    }

    private static List<LabelNode> labelsOf(AbstractInsnNode node) {
        if (node instanceof TableSwitchInsnNode) {
            TableSwitchInsnNode table = (TableSwitchInsnNode) node;
            return withDefault(table.labels, table.dflt);
        } else if (node instanceof LookupSwitchInsnNode) {
            LookupSwitchInsnNode lookup = (LookupSwitchInsnNode) node;
            return withDefault(lookup.labels, lookup.dflt);
        }
        return node instanceof JumpInsnNode ? List.of(((JumpInsnNode) node).label) : List.of();
    }

    private static List<LabelNode> withDefault(List<LabelNode> cases, LabelNode otherwise) {
        List<LabelNode> labels = new ArrayList<>(cases);
        labels.add(otherwise);
        return labels;
    }
}
