package com.starrocks.journal.bdbje;

import com.starrocks.common.io.DataOutputBuffer;

/** A journal that leaves its entries to the agent. */
public final class BDBJEJournal {
    /** The agent hooks it. */
    public void batchWriteAppend(long id, DataOutputBuffer entry) {}
}
