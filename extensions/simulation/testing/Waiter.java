package com.starrocks.toy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Waits again and again in one way, and holds a lock and a monitor meanwhile. Each way is a method of that name. */
final class Waiter {
    static final List<Waiter> ALL = new ArrayList<>();
    /** Until a scenario sets it, half of them do not wait in their way. */
    static boolean isProvoked;
    private static final long NEVER = 0;
    /** What happens before this moment belongs to the baseline. */
    private static final long SCENARIO_MS = 1_000_000_000;

    final String name;
    int wakings;
    private final ReentrantLock held = new ReentrantLock();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition condition = lock.newCondition();
    private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();
    private final Semaphore semaphore = new Semaphore(0);
    private final String way;
    private final long ms;
    private final boolean isAlways;
    private Thread thread;
    private CountDownLatch latch = new CountDownLatch(1);
    private CompletableFuture<String> future = new CompletableFuture<>();
    private FutureTask<String> task = new FutureTask<>(() -> "");

    private Waiter(String way, long ms, String place, boolean isAlways) {
        this.name = String.join(" ", way, String.valueOf(ms), place, isAlways ? "always" : "provoked");
        this.way = way;
        this.ms = ms;
        this.isAlways = isAlways;
    }

    static void startAll(String way) {
        for (long ms : new long[] {700, 86_400_000, NEVER}) {
            for (String place : List.of("loop", "round", "pool")) {
                ALL.add(new Waiter(way, ms, place, true).startIn(place));
                ALL.add(new Waiter(way, ms, place, false).startIn(place));
            }
        }
    }

    private Waiter startIn(String place) {
        if (place.equals("round")) {
            new Daemon(name, this::round).start();
        } else if (place.equals("pool")) {
            Executors.newSingleThreadExecutor().submit(this::loop);
        } else {
            new Thread(this::loop, name) {}.start();
        }
        return this;
    }

    private void loop() {
        while (true) {
            try {
                round();
                Thread.sleep(1000);
            } catch (Throwable e) {
                System.exit(1);
            }
        }
    }

    private void round() throws Exception {
        if (!isAlways && !isProvoked) {
            return;
        }
        // A reset must have released the lock.
        wakings += held.isLocked() ? 1000 : 0;
        thread = Thread.currentThread();
        held.lock();
        try (AutoCloseable unlock = held::unlock) {
            synchronized (held) {
                Waiter.class.getDeclaredMethod(way).invoke(this);
            }
        }
        wakings += System.currentTimeMillis() >= SCENARIO_MS ? 1 : 0;
    }

    /** Ends the wait, unless it is a sleep. */
    void release() {
        synchronized (this) {
            notify();
        }
        lock.lock();
        condition.signal();
        lock.unlock();
        LockSupport.unpark(way.equals("park") ? thread : null);
        queue.add("");
        semaphore.release();
        latch.countDown();
        future.complete("");
        task.run();
    }

    void sleep() throws InterruptedException {
        Thread.sleep(ms == NEVER ? Long.MAX_VALUE : ms, 0);
    }

    void park() {
        if (ms == NEVER) {
            LockSupport.park();
        } else {
            LockSupport.parkNanos(MILLISECONDS.toNanos(ms));
        }
    }

    synchronized void monitor() throws InterruptedException {
        wait(ms);
    }

    void condition() throws InterruptedException {
        lock.lock();
        try {
            if (ms == NEVER) {
                condition.awaitUninterruptibly();
            } else {
                condition.await(ms, MILLISECONDS);
            }
        } finally {
            lock.unlock();
        }
    }

    void latch() throws InterruptedException {
        if (ms == NEVER) {
            latch.await();
        } else {
            latch.await(ms, MILLISECONDS);
        }
        latch = new CountDownLatch(1);
    }

    void semaphore() throws InterruptedException {
        if (ms == NEVER) {
            semaphore.acquireUninterruptibly();
        } else {
            semaphore.tryAcquire(ms, MILLISECONDS);
        }
    }

    Object queue() throws InterruptedException {
        return ms == NEVER ? queue.take() : queue.poll(ms, MILLISECONDS);
    }

    void future() throws Exception {
        try {
            String.valueOf(ms == NEVER ? future.join() : future.get(ms, MILLISECONDS));
        } catch (java.util.concurrent.TimeoutException e) {
            return;
        }
        future = new CompletableFuture<>();
    }

    void task() throws Exception {
        try {
            String.valueOf(ms == NEVER ? task.get() : task.get(ms, MILLISECONDS));
        } catch (java.util.concurrent.TimeoutException e) {
            return;
        }
        task = new FutureTask<>(() -> "");
    }

    void join() throws InterruptedException {
        Thread other = new Thread(() -> semaphore.acquireUninterruptibly()) {};
        other.start();
        other.join(ms);
    }
}
