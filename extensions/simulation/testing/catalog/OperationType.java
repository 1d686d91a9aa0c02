package com.starrocks.persist;

/** The names of operations. */
public final class OperationType {
    public static final short OP_INVALID = -1;
    public static final short OP_CHANGE = 1;
}
