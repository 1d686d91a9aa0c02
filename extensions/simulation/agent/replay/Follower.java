package tabletproof;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A twin that replays the journal command by command, and remembers what each one has made of it. */
final class Follower {
    final Twin twin = new Twin(false);
    /** The entries on which it has thrown. */
    final List<Entries.Entry> failed = new ArrayList<>();
    /** Its saved fields after each command that has written to the journal. */
    private final TreeMap<Integer, Tree> history = new TreeMap<>();
    private int replayed;

    Follower() throws Exception {}

    /** Replays up to this id, each entry at the moment when it was written, and gives its saved fields. */
    Tree catchUp(int count, Tree similar, BiConsumer<Entries.Entry, Exception> onFailure) throws Exception {
        if (sweeps() && replayed == count) {
            history.put(history.lastKey(), twin.copy(false, similar));
        }
        while (replayed < count) {
            Entries.Entry entry = Entries.all().get(replayed++);
            try {
                twin.replay(entry, entry.writtenMs);
            } catch (Exception e) {
                failed.add(entry);
                onFailure.accept(entry, e);
            }
            sweeps();
            if (replayed == count || Entries.all().get(replayed).step != entry.step) {
                history.put(entry.step, twin.copy(false, similar));
            }
        }
        return history.lastEntry().getValue();
    }

    private boolean sweeps() throws Exception {
        boolean isDue = Entries.takeSweepAfter(replayed);
        if (isDue) {
            twin.sweepPrivileges();
        }
        return isDue;
    }

    /** The last command that has changed this place, or else the nearest thing around it. */
    int lastChangeOf(List<Object> path) {
        for (Map.Entry<Integer, Tree> after : history.descendingMap().entrySet()) {
            Map.Entry<Integer, Tree> before = history.lowerEntry(after.getKey());
            Object was = before == null ? null : before.getValue().at(path);
            if (!Difference.between(was, after.getValue().at(path)).isEmpty()) {
                return after.getKey();
            }
        }
        return lastChangeOf(path.subList(0, path.size() - 1));
    }

    /** The operations of these commands whose entries name a key of this path: the innermost one that any of them names. */
    List<String> operationsOn(List<Object> path, int from, int to) {
        List<Entries.Entry> entries = new ArrayList<>(Entries.all().subList(0, replayed));
        entries.removeIf(entry -> entry.step < from || entry.step > to);
        for (int i = path.size() - 1; i >= 0; i--) {
            Object key = path.get(i) instanceof List ? ((List<?>) path.get(i)).get(0) : path.get(i);
            List<Entries.Entry> naming = new ArrayList<>(entries);
            naming.removeIf(entry -> !(key instanceof Long && entry.mentions(key.toString())));
            if (!naming.isEmpty()) {
                return operationsOf(naming);
            }
        }
        return operationsOf(entries);
    }

    private static List<String> operationsOf(List<Entries.Entry> entries) {
        Set<String> operations = new LinkedHashSet<>();
        entries.forEach(entry -> operations.add(entry.operation()));
        return new ArrayList<>(operations);
    }
}
