package tabletproof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records where work could be held: at its locks, and at the lines of some methods. See stepping/trails.ts. */
final class Trails {
    private static final int MOST_RECORDED = 300_000;
    private static final int MOST_IN_TRAIL = 3_000;
    private static final int LONGEST_TEXT = 1 << 20;
    private static final ArrayList<Passage> PASSAGES = new ArrayList<>();
    /** By their probes. */
    private static final Map<Integer, Points.Line> LINES = new HashMap<>();

    private static boolean isRecording;

    private static final class Passage {
        final Actor actor = Scheduler.running();
        /** Some daemons have one endless round, so the moment tells their pieces of work apart. */
        final long ms = actor.isDaemon() ? Clock.millis() : 0;
        final long turn = Coverage.turn();
        /** The method, the edge or `before`, and the lock or call. */
        final List<String> point;
        final int line;
        boolean isGuarded;
        int step;
        int skip;

        Passage(List<String> point, int line) {
            this.point = point;
            this.line = line;
            for (int i = 0; i < actor.held.size(); i++) {
                isGuarded |= ManagedLocks.isManaged(actor.held.get(i));
            }
        }
    }

    private Trails() {}

    /** The first line is `record`, or says which trails to give: `all`, or `distinct` for each set of points once. */
    static String obey(String order) throws Exception {
        String[] parts = order.split("\n", 2);
        return parts[0].equals("record") ? record(parts[1]) : text(parts[0].equals("all"), parts[1]);
    }

    /** Records until the next reset. Takes a method in each line. */
    private static String record(String methods) throws Exception {
        for (String method : methods.split("\n")) {
            Points.linesOf(method).forEach(line -> LINES.put(line.probe, line));
        }
        LINES.keySet().forEach(Coverage::rearm);
        isRecording = true;
        return "";
    }

    static void atLock(Claim claim, String edge) {
        if (isDue()) {
            PASSAGES.add(new Passage(List.of(claim.taker, edge, claim.name), 0));
        }
    }

    /** Gives whether the next hit of this probe is wanted too. */
    static boolean atProbe(int probe) {
        Points.Line line = isRecording ? LINES.get(probe) : null;
        if (line != null && isDue()) {
            PASSAGES.add(new Passage(List.of(line.method, "before", line.name), line.number));
        }
        return line != null;
    }

    private static boolean isDue() {
        return isRecording && PASSAGES.size() < MOST_RECORDED && Pauses.mayHold(Scheduler.running());
    }

    /** The trails that pass one of the lines. Takes the last turn of the setup and of each step. */
    private static String text(boolean keepsRepeats, String ends) {
        StringBuilder text = new StringBuilder();
        Set<Set<List<String>>> told = new HashSet<>();
        for (List<Passage> trail : byWork(ends.split(" "))) {
            if (text.length() < LONGEST_TEXT * (keepsRepeats ? 4 : 1) && trail.stream().anyMatch(each -> each.line > 0)) {
                Set<List<String>> points = new HashSet<>();
                trail.forEach(each -> points.add(each.point));
                if (keepsRepeats || told.add(points)) {
                    append(text, trail);
                }
            }
        }
        return text.toString();
    }

    private static Iterable<List<Passage>> byWork(String[] ends) {
        Map<List<Long>, List<Passage>> trails = new LinkedHashMap<>();
        int at = 0;
        for (int step = 0; step < ends.length; step++) {
            Map<List<String>, Integer> arrivals = new HashMap<>();
            for (long end = Long.parseLong(ends[step]); at < PASSAGES.size() && PASSAGES.get(at).turn <= end; at++) {
                Passage each = PASSAGES.get(at);
                each.step = step;
                each.skip = arrivals.merge(each.point, 1, Integer::sum) - 1;
                trails.computeIfAbsent(List.of(each.actor.number, each.ms), work -> new ArrayList<>()).add(each);
            }
        }
        return trails.values();
    }

    private static void append(StringBuilder text, List<Passage> trail) {
        text.append("trail\t").append(trail.get(0).actor.request != null).append('\n');
        for (Passage each : trail.subList(0, Math.min(trail.size(), MOST_IN_TRAIL))) {
            text.append(String.join("\t", each.point)).append('\t').append(each.line).append('\t').append(each.step)
                    .append('\t').append(each.skip).append('\t').append(each.isGuarded).append('\n');
        }
    }

    static void forget() {
        isRecording = false;
        PASSAGES.clear();
        LINES.clear();
    }
}
