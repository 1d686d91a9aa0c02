package tabletproof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the watchers have to say, as rows for stepping/notices.ts. It goes with the next turn, and ends none. */
final class Notices {
    private static final StringBuilder ROWS = new StringBuilder();
    /** The incidents of this turn. A loop may throw thousands of times. */
    private static final Set<String> TOLD = new HashSet<>();
    private static final List<String> CHECKED = new ArrayList<>();

    /** The agent has ended a deadlock, so what follows could not happen to a real frontend. */
    private static boolean isMuted;

    private Notices() {}

    /** Whether what this actor does now is part of a scenario. A static initialiser runs in whichever comes first. */
    static boolean concern(Actor actor) {
        return !isMuted && !actor.isUnwatched && Baseline.isSaved() && !Network.isCut()
                && Heap.classInInitialiser() == null;
    }

    /** Begins an incident, unless it was just told. Its further rows follow. */
    static boolean incident(String check, String kind, String message) {
        boolean isNew = TOLD.add(kind + message);
        if (isNew) {
            row("incident", check, kind, message);
        }
        return isNew;
    }

    /** A stack of the latest incident. */
    static void stack(String title, StackTraceElement[] stack) {
        row("stack", title);
        Frames.printed(stack).forEach(frame -> row("frame", frame));
    }

    /** A check had something to look at in this turn. */
    static void checked(String check) {
        if (!CHECKED.contains(check)) {
            CHECKED.add(check);
        }
    }

    static void row(String kind, Object... cells) {
        ROWS.append(kind);
        for (Object cell : cells) {
            ROWS.append('\t').append(String.valueOf(cell).replace('\t', ' ').replace('\n', ' '));
        }
        ROWS.append('\n');
    }

    static void flush() {
        if (!CHECKED.isEmpty()) {
            row("checked", CHECKED.toArray());
        }
        if (ROWS.length() > 0) {
            Driver.send(Driver.Kind.NOTICE, 0, Driver.bytes(ROWS.toString()));
        }
        ROWS.setLength(0);
        CHECKED.clear();
        TOLD.clear();
    }

    static void mute() {
        isMuted = true;
    }

    /** A scenario begins. */
    static void forget() {
        isMuted = false;
        row("reset");
    }
}
