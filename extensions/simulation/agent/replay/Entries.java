package tabletproof;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The catalog's journal since the cluster was created. The real one is cut at each checkpoint, and a restore deletes it. */
public final class Entries {
    /** In place of the index of a command. */
    static final int SETUP = -1;
    private static final List<Entry> ALL = new ArrayList<>();
    private static final Map<Short, String> OPERATIONS = new HashMap<>();
    /** The ids after which the leader has swept privileges, and the follower has not yet. */
    private static final Set<Long> SWEEPS = new HashSet<>();

    /** How many earlier processes have written, and the kit has not handed over. */
    private static long lacking;
    private static int inBaseline = -1;
    private static int attributed;

    static final class Entry {
        final byte[] bytes;
        final long writtenMs;
        /** The index of the command during which it was written. */
        int step = SETUP;
        private String text;

        Entry(byte[] bytes, long writtenMs) {
            this.bytes = bytes;
            this.writtenMs = writtenMs;
        }

        String operation() {
            return OPERATIONS.getOrDefault(ByteBuffer.wrap(bytes).getShort(), "an unknown operation");
        }

        /** Most entries are JSON. An id within a longer number does not count. */
        boolean mentions(String word) {
            text = text != null ? text : " " + new String(bytes, StandardCharsets.ISO_8859_1) + " ";
            for (int at = text.indexOf(word, 1); at > 0; at = text.indexOf(word, at + 1)) {
                if (!isInWord(at - 1) && !isInWord(at + word.length())) {
                    return true;
                }
            }
            return false;
        }

        private boolean isInWord(int at) {
            return at < text.length() && Character.isLetterOrDigit(text.charAt(at));
        }
    }

    private Entries() {}

    /** Keeps an entry that the leader writes, unless it has that one already. */
    static void note(long id, Object buffer) throws Exception {
        if (!Twin.isPossible()) {
            return;
        }
        if (OPERATIONS.isEmpty()) {
            readOperations();
            lacking = id - 1;
            ReplayChecks.noteStart(lacking > 0);
        }
        if (id == lacking + ALL.size() + 1) {
            byte[] bytes = Arrays.copyOf((byte[]) Member.ENTRY_BYTES.of(buffer), (Integer) Member.ENTRY_LENGTH.of(buffer));
            ALL.add(new Entry(bytes, Clock.millis()));
        }
    }

    private static void readOperations() throws ReflectiveOperationException {
        for (Field field : Member.NO_OPERATION.owner().getFields()) {
            if (field.getType() == short.class) {
                OPERATIONS.put(field.getShort(null), field.getName());
            }
        }
    }

    /** Each leader removes the privileges on dropped objects without an entry. So the follower is told when. */
    public static void noteSweep() {
        if (!Isolation.isEntered()) {
            SWEEPS.add(lacking + ALL.size());
        }
    }

    static boolean takeSweepAfter(long id) {
        return SWEEPS.remove(id);
    }

    /** The first call takes the baseline. */
    static void beginAnew() {
        inBaseline = inBaseline < 0 ? ALL.size() : inBaseline;
        ALL.subList(inBaseline, ALL.size()).clear();
        SWEEPS.clear();
        attributed = inBaseline;
    }

    /** Those since the last call belong to this command. */
    static void attributeTo(int step) {
        while (attributed < ALL.size()) {
            ALL.get(attributed++).step = step;
        }
    }

    static List<Entry> all() {
        return ALL;
    }

    static int inBaseline() {
        return inBaseline;
    }

    static long lacking() {
        return lacking;
    }

    /** A line for each, for the next process. */
    static String text() {
        StringBuilder text = new StringBuilder();
        for (Entry entry : lacking == 0 ? ALL : List.<Entry>of()) {
            text.append(entry.step + " " + entry.writtenMs + " " + Base64.getEncoder().encodeToString(entry.bytes) + "\n");
        }
        return text.toString();
    }

    /** From a line of {@link #text}. */
    static Entry parse(String line) {
        String[] cells = line.split(" ");
        Entry entry = new Entry(Base64.getDecoder().decode(cells[2]), Long.parseLong(cells[1]));
        entry.step = Integer.parseInt(cells[0]);
        return entry;
    }

    /** Takes those that it lacks from the {@link #text} of an earlier process, and says how many these were. */
    static int inherit(String text) {
        List<Entry> earlier = new ArrayList<>();
        for (String line : List.of(text.split("\n")).subList(0, (int) lacking)) {
            earlier.add(parse(line));
        }
        ALL.addAll(0, earlier);
        attributed += earlier.size();
        lacking = 0;
        return earlier.size();
    }
}
