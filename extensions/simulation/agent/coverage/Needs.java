package tabletproof;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Says which table property, running job or setting a line asks about. */
final class Needs {
    /** The frontend keeps these outside a table's properties, so they are known by the words of its code. */
    private static final List<Map.Entry<Pattern, String>> BY_WORD = List.of(
            need("colocat", "the table property colocate_with"),
            need("LocationMatch|LocationMismatch|LOCATION_MISMATCH|requiredLocation|LabelLocation",
                    "the table property labels.location"),
            need("cooldown", "the table property storage_cooldown_time"),
            need("StorageMedium", "the table property storage_medium"),
            need("WriteQuorum", "the table property write_quorum"),
            need("ReplicatedStorage", "the table property replicated_storage"),
            need("FileBundling|MetadataSwitch", "the table property file_bundling"),
            need("SCHEMA_CHANGE|SchemaChange|Rollup|AlterJob|shadow|State\\.ALTER|TableState\\.NORMAL",
                    "a running schema change or rollup"),
            need("TempPartition|InsertOverwrite", "a running INSERT OVERWRITE or a temporary partition"),
            need("State\\.(RESTORE|BACKUP)|RestoreJob|BackupJob", "a running BACKUP or RESTORE"),
            need("decommission", "a backend or replica that is being decommissioned"),
            need("compaction", "a running compaction"),
            need("Reshard|SplitTablet|MergeTablet", "a running split or merge of tablets"),
            need("SourceType\\.REPLICATION|ReplicationJob|ReplicationTxn", "a running replication from another cluster"));

    private Needs() {}

    /**
     * A row for each need of each line. The line 0 stands for the name of the method.
     * @param readBy the settings and table properties that a field or a method stands for
     */
    static void append(StringBuilder rows, String name, CallGraph graph, Function<String, Set<String>> readBy) {
        namedBy(name).forEach(need -> Listing.appendRow(rows, "need", name, 0, need));
        for (MethodNode method : graph.codeOf(name)) {
            for (SourceLine line : SourceLine.allOf(method)) {
                Set<String> needs = new LinkedHashSet<>();
                for (AbstractInsnNode node : line.instructions) {
                    String symbol = Mentions.symbolOf(node);
                    if (symbol != null && symbol.startsWith(Hooks.OWN)) {
                        needs.addAll(readBy.apply(symbol));
                        needs.addAll(namedBy(symbol));
                    }
                    needs.addAll(namedBy(variableOf(node, method)));
                }
                needs.forEach(need -> Listing.appendRow(rows, "need", name, line.number, need));
            }
        }
    }

    /** A condition is often kept in a variable. Its name is empty for other instructions, and without debug data. */
    private static String variableOf(AbstractInsnNode node, MethodNode method) {
        if (node instanceof VarInsnNode && method.localVariables != null) {
            int place = method.instructions.indexOf(node);
            for (LocalVariableNode variable : method.localVariables) {
                if (variable.index == ((VarInsnNode) node).var && method.instructions.indexOf(variable.start) <= place
                        && place < method.instructions.indexOf(variable.end)) {
                    return variable.name;
                }
            }
        }
        return "";
    }

    private static Set<String> namedBy(String symbol) {
        String name = symbol.substring(symbol.lastIndexOf('/') + 1);
        Set<String> needs = new LinkedHashSet<>();
        for (Map.Entry<Pattern, String> each : BY_WORD) {
            if (each.getKey().matcher(name).find()) {
                needs.add(each.getValue());
            }
        }
        return needs;
    }

    private static Map.Entry<Pattern, String> need(String words, String need) {
        return Map.entry(Pattern.compile(words, Pattern.CASE_INSENSITIVE), need);
    }
}
