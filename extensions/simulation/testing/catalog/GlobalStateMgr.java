package com.starrocks.server;

import com.starrocks.common.Config;
import com.starrocks.journal.bdbje.BDBJournalCursor.JournalEntity;
import com.starrocks.toy.Catalog;
import com.starrocks.toy.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** A catalog of one database, with the members that the agent needs for twins. */
public final class GlobalStateMgr {
    private static final GlobalStateMgr LEADER = new GlobalStateMgr(false);
    private static final ExecutorService POOL = Executors.newCachedThreadPool();

    public final Database database = new Database();
    final AtomicLong replayedJournalId = new AtomicLong();
    final NodeMgr nodeMgr = new NodeMgr();
    final Privileges authorizationMgr = new Privileges();
    Role feType;
    EditLog editLog;

    enum Role { FOLLOWER }

    static final class NodeMgr {
        String selfNode;
        String nodeName;
    }

    static final class Privileges {
        void removeInvalidObject() {}
    }

    static final class EditLog {
        EditLog(BlockingQueue<?> queue) {}

        void loadJournal(GlobalStateMgr state, JournalEntity entity) throws Exception {
            Catalog.replay(entity.text);
        }
    }

    private GlobalStateMgr(boolean isCheckpoint) {}

    /** The agent gives a twin its own. */
    public static GlobalStateMgr getCurrentState() {
        return LEADER;
    }

    /** The agent answers for a twin. */
    public static boolean isCheckpointThread() {
        return false;
    }

    void initDefaultWarehouse() {}

    void clearExpiredJobs() {}

    void saveImage() throws IOException {
        Files.writeString(Path.of(Config.meta_dir, "image/v2/image"), database.save());
    }

    /** It polls for a task of its own, as StarRocks does for a materialized view that another is built on. */
    void loadImage() throws IOException, InterruptedException {
        Future<?> task = POOL.submit(() -> { });
        while (!task.isDone()) {
            Thread.sleep(1);
        }
        database.load(Files.readString(Path.of(Config.meta_dir, "image/v2/image")));
    }
}
