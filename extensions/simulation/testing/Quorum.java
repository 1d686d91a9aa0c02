package com.starrocks.clone;

import java.util.function.IntPredicate;

/** The part of the toy that gets probes. Tests find its lines by their text, and edit them. */
public final class Quorum {
    private static final int REPLICAS = replicas();

    private Quorum() {}

    private static int replicas() {
        return Integer.getInteger("replicas", 3);
    }

    /** What becomes of a load that so many replicas have written. */
    public static String decide(int written) {
        IntPredicate isAll = count -> count == REPLICAS;
        if (written < 2) {
            return "refused";
        }
        StringBuilder answer = new StringBuilder(isAll.test(written) ? "all" : "most");
        for (int nth = 0; nth < written; nth++) {
            if (nth > REPLICAS) {
                break;
            }
            answer.append('+');
        }
        return answer.toString();
    }
}
