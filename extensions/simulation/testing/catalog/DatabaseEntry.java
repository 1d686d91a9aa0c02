package com.sleepycat.je;

/** An entry as it is stored. */
public final class DatabaseEntry {
    public final byte[] data;

    DatabaseEntry(byte[] data) {
        this.data = data;
    }
}
