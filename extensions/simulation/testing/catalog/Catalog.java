package com.starrocks.toy;

import com.starrocks.common.io.DataOutputBuffer;
import com.starrocks.journal.bdbje.BDBJEJournal;
import com.starrocks.qe.GlobalVariable;
import com.starrocks.server.GlobalStateMgr;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** A leader with a journal. Each second it asks for a statement: `set t1 2`, `drop t1`, `show`, or `plant` and a bug. */
public final class Catalog {
    private static final BDBJEJournal JOURNAL = new BDBJEJournal();
    private static long lastId;
    private static String bug = "";

    private Catalog() {}

    /** A restore has the journal id of its image, the image, and perhaps statements to run then. */
    public static void main(String[] words) throws InterruptedException {
        if (words.length > 0) {
            lastId = Long.parseLong(words[0]);
            database().load(words[1]);
        }
        execute("lead");
        for (int i = 2; i < words.length; i++) {
            execute(words[i]);
        }
        new Daemon("catalog", Catalog::serve).start();
        Thread.sleep(Long.MAX_VALUE);
    }

    static boolean has(String name) {
        return bug.equals(name);
    }

    private static void serve() throws IOException {
        String statement = tell("?");
        if (statement.startsWith("plant ")) {
            bug = statement.split(" ")[1];
        } else if (statement.equals("show")) {
            tell(database().save() + GlobalVariable.version + " " + Math.random() + " " + System.nanoTime());
        } else if (!statement.isEmpty()) {
            execute(statement);
        }
    }

    private static void execute(String statement) {
        apply(statement.split(" "));
        database().lastUsed.putAll(database().idToTable);
        database().idToTable.values().forEach(table -> table.comment = has("unsavedComment") ? "new" : null);
        DataOutputBuffer entry = new DataOutputBuffer();
        entry.text = statement;
        // A pause can hold it here.
        synchronized (JOURNAL) {
            if (!(has("unjournaledDrop") && statement.startsWith("drop"))) {
                JOURNAL.batchWriteAppend(++lastId, entry);
            }
        }
    }

    /** Hands the work to an executor, as some replays of the frontend do. */
    public static void replay(String statement) throws Exception {
        String[] words = statement.split(" ");
        if (words[0].equals("drop")) {
            replayDrop(words);
        } else if (has("staleTitle") && words[0].equals("set")) {
            database().table(words[1]).version = Long.parseLong(words[2]);
            database().orders.add("refresh");
        } else if (has("lostOrder") && statement.equals("set t1 2")) {
            database().table("t1").setVersion(2);
        } else {
            CompletableFuture.runAsync(() -> apply(words)).get();
        }
    }

    private static void replayDrop(String[] words) throws InterruptedException {
        if (has("throwingReplay")) {
            throw new IllegalStateException("no such table");
        } else if (has("waitingReplay")) {
            Thread.sleep(10);
        } else if (!(has("skippingCheckpoint") && GlobalStateMgr.isCheckpointThread())) {
            apply(words);
        }
    }

    private static void apply(String[] words) {
        GlobalVariable.version += 1000 * Math.random();
        if (words[0].equals("set")) {
            database().table(words[1]).setVersion(Long.parseLong(words[2]));
            database().table(words[1]).changes++;
            database().orders.add("refresh");
        } else if (words[0].equals("drop")) {
            database().idToTable.remove(words[1]);
        }
    }

    private static Database database() {
        return GlobalStateMgr.getCurrentState().database;
    }

    private static String tell(String text) throws IOException {
        try (Socket socket = new Socket("127.0.0.2", 7)) {
            socket.getOutputStream().write(text.getBytes());
            return new String(socket.getInputStream().readAllBytes()).trim();
        }
    }
}
