package tabletproof;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Finds the code that a cluster with replicas cannot run, since every way to it asks for shared data. */
final class Modes implements Opcodes {
    /** The methods that tell the mode, and the constants with which it is compared. */
    private static final Pattern ASKS_FOR_SHARED_DATA =
            Pattern.compile(".*(\\.isSharedDataMode|\\.isCloudNative\\w*|/RunMode\\.SHARED_DATA)");
    private static final Pattern ASKS_FOR_REPLICAS = Pattern.compile(".*(\\.isSharedNothingMode|/RunMode\\.SHARED_NOTHING)");
    /** A method to which more lead is used all over the frontend. */
    private static final int MOST_CALLERS = 200;

    private final CallGraph graph;
    private final Pattern sharedDataClasses;

    Modes(CallGraph graph, Pattern sharedDataClasses) {
        this.graph = graph;
        this.sharedDataClasses = sharedDataClasses;
    }

    /** A row for each line of the method that needs shared data, as a whole or in part. */
    void append(StringBuilder rows, String name) {
        boolean isEntered = isEnteredWithReplicas(name);
        for (MethodNode method : graph.codeOf(name)) {
            Set<AbstractInsnNode> running = isEntered ? runningWithReplicas(method) : Set.of();
            for (SourceLine line : SourceLine.allOf(method)) {
                if (!running.containsAll(line.instructions)) {
                    boolean isWhole = line.instructions.stream().noneMatch(running::contains);
                    Listing.appendRow(rows, "sharedData", line.number, isWhole ? "whole" : "part");
                }
            }
        }
    }

    /** Follows the calls backwards, until it finds a method that the frontend's own code does not call. */
    private boolean isEnteredWithReplicas(String name) {
        Set<String> seen = new HashSet<>(Set.of(name));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String method = open.remove();
            if (sharedDataClasses.matcher(method.substring(0, method.indexOf('.'))).find()) {
                continue;
            }
            Set<String> callers = new HashSet<>(graph.callersOf(method));
            callers.remove(method);
            if (callers.isEmpty() || seen.size() + callers.size() > MOST_CALLERS) {
                return true;
            }
            for (String caller : callers) {
                if (!seen.contains(caller) && callsWithReplicas(caller, method.substring(method.indexOf('.') + 1))) {
                    seen.add(caller);
                    open.add(caller);
                }
            }
        }
        return false;
    }

    /** A caller that never names the method creates a task or an anonymous class, of which a library calls it. */
    private boolean callsWithReplicas(String caller, String member) {
        boolean isNamed = false;
        for (MethodNode method : graph.codeOf(caller)) {
            Set<AbstractInsnNode> running = runningWithReplicas(method);
            for (AbstractInsnNode node : method.instructions) {
                if (member.equals(memberCalledBy(node))) {
                    if (running.contains(node)) {
                        return true;
                    }
                    isNamed = true;
                }
            }
        }
        return !isNamed;
    }

    private static String memberCalledBy(AbstractInsnNode node) {
        if (node instanceof InvokeDynamicInsnNode) {
            for (Object argument : ((InvokeDynamicInsnNode) node).bsmArgs) {
                if (argument instanceof Handle) {
                    return Digests.unnumbered(((Handle) argument).getName());
                }
            }
        }
        return node instanceof MethodInsnNode ? ((MethodInsnNode) node).name : null;
    }

    /** The instructions that can run if every question for the mode is answered as with replicas. */
    private Set<AbstractInsnNode> runningWithReplicas(MethodNode method) {
        Set<AbstractInsnNode> running = new HashSet<>();
        Deque<AbstractInsnNode> open = new ArrayDeque<>();
        if (method.instructions.size() > 0) {
            open.add(method.instructions.getFirst());
        }
        while (!open.isEmpty()) {
            AbstractInsnNode node = open.remove();
            if (running.add(node)) {
                addSuccessors(open, node);
                for (TryCatchBlockNode block : method.tryCatchBlocks) {
                    if (block.start == node) {
                        open.add(block.handler);
                    }
                }
            }
        }
        return running;
    }

    private void addSuccessors(Deque<AbstractInsnNode> open, AbstractInsnNode node) {
        if (node instanceof JumpInsnNode) {
            Boolean jumps = node.getOpcode() == GOTO ? Boolean.TRUE : jumpsWithReplicas(node);
            if (!Boolean.FALSE.equals(jumps)) {
                open.add(((JumpInsnNode) node).label);
            }
            if (!Boolean.TRUE.equals(jumps)) {
                open.add(node.getNext());
            }
        } else if (node instanceof TableSwitchInsnNode) {
            open.addAll(((TableSwitchInsnNode) node).labels);
            open.add(((TableSwitchInsnNode) node).dflt);
        } else if (node instanceof LookupSwitchInsnNode) {
            open.addAll(((LookupSwitchInsnNode) node).labels);
            open.add(((LookupSwitchInsnNode) node).dflt);
        } else if (!endsMethod(node)) {
            open.add(node.getNext());
        }
    }

    private static boolean endsMethod(AbstractInsnNode node) {
        int opcode = node.getOpcode();
        return node.getNext() == null || opcode == ATHROW || opcode >= IRETURN && opcode <= RETURN;
    }

    /** Null unless the condition of the jump is a question for the mode. */
    private Boolean jumpsWithReplicas(AbstractInsnNode jump) {
        Boolean answer = answerWithReplicas(jump.getPrevious());
        if (answer == null) {
            return null;
        }
        boolean jumpsIfTrue = List.of(IFNE, IF_ACMPEQ).contains(jump.getOpcode());
        return jumpsIfTrue == answer;
    }

    private Boolean answerWithReplicas(AbstractInsnNode question) {
        if (question.getOpcode() == INSTANCEOF) {
            return sharedDataClasses.matcher(((TypeInsnNode) question).desc).find() ? Boolean.FALSE : null;
        }
        String symbol = String.valueOf(Mentions.symbolOf(question));
        if (ASKS_FOR_REPLICAS.matcher(symbol).matches()) {
            return true;
        }
        return ASKS_FOR_SHARED_DATA.matcher(symbol).matches() ? Boolean.FALSE : null;
    }
}
