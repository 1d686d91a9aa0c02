package com.starrocks.clone;

import java.util.ArrayList;
import java.util.List;

/** Has a race, in a package whose lines have probes. */
public final class Mover {
    private static final List<String> TABLETS = new ArrayList<>(List.of("t"));

    private Mover() {}

    /** Checks and then acts. That is sound only on a copy. */
    public static String pick(boolean isSound) {
        List<String> tablets = isSound ? List.copyOf(TABLETS) : TABLETS;
        if (tablets.isEmpty()) {
            return "";
        }
        return tablets.get(0);
    }

    /** Takes all tablets away. */
    public static void drop() {
        TABLETS.clear();
    }
}
