package tabletproof;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The frontend's executors get no threads. Their tasks become actors, in the order in which they were given. */
public final class Pools {
    private static final Map<Object, Pool> OWN = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Pool {
        final ArrayDeque<Runnable> queued = new ArrayDeque<>();
        int running;

        void start(String name, Runnable task) {
            running++;
            Scheduler.spawn(name, () -> {
                try {
                    task.run();
                } finally {
                    running--;
                    if (!queued.isEmpty()) {
                        start(name, queued.poll());
                    }
                }
            });
        }
    }

    private static final class Scheduled<T> extends FutureTask<T> implements ScheduledFuture<T> {
        private final Callable<T> task;
        private final long periodMs;
        private final Timer timer = new Timer(String.valueOf(Frontend.caller())) {
            @Override
            void fire() {
                // The star manager's tasks schedule their successors, so after a reset one is due that has run before.
                Scheduler.spawn(name, Frontend.isStarManager(name) && isDone() ? new FutureTask<>(task) : Scheduled.this);
            }
        };

        Scheduled(Callable<T> task, long delayMs, long periodMs) {
            super(task);
            this.task = task;
            this.periodMs = periodMs;
            arm(delayMs);
        }

        private void arm(long ms) {
            synchronized (Scheduler.LOCK) {
                Timers.arm(timer, ms, periodMs > 0);
            }
        }

        @Override
        public void run() {
            if (periodMs == 0) {
                super.run();
            } else if (runAndReset()) {
                arm(periodMs);
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(timer.dueMs - Clock.millis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }

    private Pools() {}

    /** Notes an executor if the frontend has made it. */
    public static void created(Object executor) {
        if (Frontend.caller() != null) {
            OWN.put(executor, new Pool());
        }
    }

    /** For prestartAllCoreThreads. */
    public static Object prestart(Object executor) {
        return OWN.containsKey(executor) ? Hooks.SKIP : null;
    }

    /** As a real pool, it grows past its core only when its queue is full. */
    public static Object execute(ThreadPoolExecutor executor, Runnable task) {
        Pool pool = Scheduler.isMyTurn() && !executor.isShutdown() ? OWN.get(executor) : null;
        if (pool == null) {
            return null;
        }
        boolean isFull = pool.queued.size() >= executor.getQueue().remainingCapacity();
        if (pool.running < (isFull ? executor.getMaximumPoolSize() : Math.max(1, executor.getCorePoolSize()))) {
            pool.start(Scheduler.me().name, task);
        } else {
            pool.queued.add(task);
        }
        return Hooks.SKIP;
    }

    /** For the pool of CompletableFuture and of caches. */
    public static Object executeInCommon(Object executor, Runnable task) {
        if (!Scheduler.isMyTurn()) {
            return null;
        }
        Scheduler.spawn(Scheduler.me().name, task);
        return Hooks.SKIP;
    }

    /** For a Runnable or a Callable that runs once. */
    public static ScheduledFuture<?> schedule(Object executor, Object task, long delay, TimeUnit unit) {
        return repeat(executor, task, delay, 0, unit);
    }

    /** Computing takes no virtual time, so a fixed rate is taken for a fixed delay. */
    public static ScheduledFuture<?> repeat(Object executor, Object task, long delay, long period, TimeUnit unit) {
        Callable<?> callable = task instanceof Runnable ? Executors.callable((Runnable) task) : (Callable<?>) task;
        if (!OWN.containsKey(executor)) {
            return null;
        }
        return new Scheduled<>(callable, Waits.wholeMs(delay, unit), Waits.wholeMs(period, unit));
    }
}
