package tabletproof;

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

/** The frontend's executors get no threads. Their tasks become actors. */
public final class Pools {
    private static final Map<Object, Pool> OWN = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Scheduled<T> extends FutureTask<T> implements ScheduledFuture<T> {
        private final long periodMs;
        private final Timer timer = new Timer(String.valueOf(Frontend.caller())) {
            @Override
            void fire() {
                Scheduler.spawn(name, Scheduled.this);
            }
        };

        Scheduled(Callable<T> task, long delayMs, long periodMs) {
            super(task);
            timer.state = this;
            this.periodMs = periodMs;
            if (!Isolation.isEntered()) {
                arm(delayMs);
            }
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

    /** For execute. An executor that is shut down rejects the task itself. */
    public static Object execute(ThreadPoolExecutor executor, Runnable task) {
        Pool pool = Scheduler.isMyTurn() && !executor.isShutdown() ? OWN.get(executor) : null;
        if (pool == null) {
            return null;
        }
        if (!Isolation.defers(task)) {
            pool.execute(executor, task);
        }
        return Hooks.SKIP;
    }

    /** For addWorker, by which an executor gets threads when its core grows. */
    public static Object grow(ThreadPoolExecutor executor) {
        Pool pool = Scheduler.isMyTurn() ? OWN.get(executor) : null;
        if (pool == null) {
            return null;
        }
        pool.startQueued(executor);
        return Hooks.SKIP;
    }

    /** For tryTerminate, which knows only of real threads. */
    public static Object terminate(Object executor) {
        Pool pool = OWN.get(executor);
        return pool != null && pool.isBusy() ? Hooks.SKIP : null;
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
