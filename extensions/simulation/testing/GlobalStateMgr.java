package com.starrocks.server;

/** Has one member that the agent needs, one in the form of an older release, and one in a form that it does not know. */
public final class GlobalStateMgr {
    /** As in every release. */
    public static GlobalStateMgr getCurrentState() {
        return new GlobalStateMgr();
    }

    /** As in 3.4. */
    public void loadImage(String folder) {}

    /** As in none. */
    public void replayJournal(String id) {}
}
