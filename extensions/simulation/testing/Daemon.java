package com.starrocks.toy;

/** A thread that has a round each second, and survives whatever a round throws, as those of the frontend do. */
final class Daemon extends Thread {
    long intervalMs = 1000;
    private final Round round;

    /** Work that may wait. */
    interface Round {
        void run() throws Exception;
    }

    Daemon(String name, Round round) {
        super(name);
        this.round = round;
    }

    @Override
    public void run() {
        for (;;) {
            try {
                round.run();
            } catch (Throwable e) {
                e.printStackTrace();
            }
            try {
                sleep(intervalMs);
            } catch (InterruptedException e) {
                System.exit(1);
            }
        }
    }
}
