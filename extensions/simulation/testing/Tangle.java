package com.starrocks.toy;

import com.starrocks.clone.Mover;
import com.starrocks.common.util.concurrent.lock.LockManager;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Uses locks and throws exceptions, soundly or not, as a backend tells it each second. Each wish runs as a task. */
public final class Tangle {
    private static final ExecutorService POOL = Executors.newCachedThreadPool();
    private static final LockManager MANAGER = new LockManager();
    private static final ReentrantReadWriteLock INDEX = new ReentrantReadWriteLock(true);
    private static final Lock GATE = new ReentrantLock();
    private static final List<Lock> TABLETS = List.of(new ReentrantLock(), new ReentrantLock());
    private static final Bin BIN = new Bin();
    private static String nothing;

    private static final class Bin {}

    /** Keeps a lock of its last piece of work, while it waits for the next. */
    private static final class Consumer extends Thread {
        @Override
        public void run() {
            try {
                GATE.lock();
                new LinkedBlockingQueue<>().take();
            } catch (InterruptedException e) {
                interrupt();
            }
        }
    }

    private Tangle() {}

    /** Runs for ever. */
    public static void main(String[] unused) throws InterruptedException {
        new Daemon("tangle", Tangle::serve).start();
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void serve() throws Exception {
        List<String> wish = List.of(tell("?").split(" "));
        if (wish.get(0).equals("round")) {
            carryOut(wish.subList(1, wish.size()), new LockManager.Owner());
        } else if (!wish.get(0).isEmpty()) {
            POOL.submit(() -> {
                carryOut(wish, new LockManager.Owner());
                return tell("done");
            });
        }
    }

    private static String tell(String text) throws Exception {
        try (Socket socket = new Socket("127.0.0.2", 7)) {
            socket.getOutputStream().write(text.getBytes());
            return new String(socket.getInputStream().readAllBytes()).trim();
        }
    }

    /** A word names a lock, which is held for the rest, or something to do. With `!` a lock is not given back. */
    private static void carryOut(List<String> words, LockManager.Owner owner) throws Exception {
        if (words.isEmpty()) {
            return;
        }
        String word = words.get(0);
        if (word.equals("bin")) {
            synchronized (BIN) {
                carryOut(words.subList(1, words.size()), owner);
            }
            return;
        }
        AutoCloseable release = take(word.replace("!", ""), owner);
        try (AutoCloseable held = word.endsWith("!") ? null : release) {
            carryOut(words.subList(1, words.size()), owner);
        }
    }

    private static AutoCloseable take(String word, LockManager.Owner owner) throws Exception {
        if (word.matches("[A-Z_]+")) {
            MANAGER.lock(1, owner, word);
            return () -> MANAGER.release(1, owner, word);
        }
        int nth = List.of("read", "write", "gate", "one", "two", "new").indexOf(word);
        if (nth < 0) {
            Tangle.class.getDeclaredMethod(word).invoke(null);
            return null;
        }
        Lock lock = List.of(INDEX.readLock(), INDEX.writeLock(), GATE, TABLETS.get(0), TABLETS.get(1), new ReentrantLock())
                .get(nth);
        lock.lock();
        return lock::unlock;
    }

    static void fail() {
        nothing.trim();
    }

    static void swallow() {
        try {
            fail();
        } catch (Exception e) {
            nothing = null;
        }
    }

    static void expect() {
        try {
            fail();
        } catch (NullPointerException e) {
            nothing = null;
        }
    }

    static void forget() {
        CompletableFuture.runAsync(Tangle::fail, POOL);
    }

    static void die() {
        new Thread(Tangle::fail).start();
    }

    static void consume() {
        new Consumer().start();
    }

    static void refuse() {
        Integer.parseInt("x");
    }

    static void pick() {
        Mover.pick(false);
    }

    static void pickSoundly() {
        Mover.pick(true);
    }

    static void drop() {
        Mover.drop();
    }
}
