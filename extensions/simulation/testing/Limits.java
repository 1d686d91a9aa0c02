package com.starrocks.toy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;

/** Gives four tasks of 10 ms, a to d, to pools that are too small, and tells when each has ended or was refused. */
final class Limits {
    private Limits() {}

    static Object discard() throws InterruptedException {
        return overfill(0, 2, new SynchronousQueue<>(), new ThreadPoolExecutor.DiscardPolicy());
    }

    static Object abort() throws InterruptedException {
        return overfill(1, 2, new LinkedBlockingQueue<>(1), new ThreadPoolExecutor.AbortPolicy());
    }

    static Object waitLong() throws InterruptedException {
        return overfill(1, 1, new LinkedBlockingQueue<>(1), blockingFor(60));
    }

    static Object waitBriefly() throws InterruptedException {
        return overfill(1, 1, new LinkedBlockingQueue<>(1), blockingFor(7));
    }

    static Object priority() throws InterruptedException {
        Comparator<Runnable> lastFirst = Comparator.comparing(Runnable::toString).reversed();
        return overfill(1, 1, new PriorityBlockingQueue<>(1, lastFirst), new ThreadPoolExecutor.AbortPolicy());
    }

    private static RejectedExecutionHandler blockingFor(long ms) {
        return (task, pool) -> {
            try {
                if (!pool.getQueue().offer(task, ms, MILLISECONDS)) {
                    throw new RejectedExecutionException();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
    }

    private static Object overfill(int core, int most, BlockingQueue<Runnable> queue, RejectedExecutionHandler handler)
            throws InterruptedException {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(core, most, 0, MILLISECONDS, queue, handler);
        List<String> events = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d")) {
            try {
                pool.execute(task(name, events));
            } catch (RejectedExecutionException e) {
                events.add(name + " refused " + System.currentTimeMillis() % 1000);
            }
        }
        pool.shutdown();
        return pool.awaitTermination(500, MILLISECONDS) ? events : "it does not terminate";
    }

    private static Runnable task(String name, List<String> events) {
        return new Runnable() {
            @Override
            public void run() {
                java.util.concurrent.locks.LockSupport.parkNanos(MILLISECONDS.toNanos(10));
                events.add(name + " " + System.currentTimeMillis() % 1000);
            }

            @Override
            public String toString() {
                return name;
            }
        };
    }
}
