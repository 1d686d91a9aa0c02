package com.starrocks.qe;

/** Static state that a replay changes. */
public final class GlobalVariable {
    public static int version;
}
