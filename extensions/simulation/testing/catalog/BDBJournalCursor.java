package com.starrocks.journal.bdbje;

import com.sleepycat.je.DatabaseEntry;

/** Reads entries. */
public final class BDBJournalCursor {
    /** An entry as it is replayed. */
    public static final class JournalEntity {
        public String text;
    }

    JournalEntity deserializeData(DatabaseEntry stored) {
        JournalEntity entity = new JournalEntity();
        entity.text = new String(stored.data).substring(2);
        return entity;
    }
}
