package com.starrocks.common.io;

/** An entry as it is written: two bytes for the operation, and a text. */
public final class DataOutputBuffer {
    public String text;

    byte[] getData() {
        return ("\0\1" + text).getBytes();
    }

    int getLength() {
        return getData().length;
    }
}
