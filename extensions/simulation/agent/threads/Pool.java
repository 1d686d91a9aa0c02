package tabletproof;

import java.util.concurrent.ThreadPoolExecutor;

/** The actors that stand in for the threads of one executor. Its sizes, its queue and its handler are the real ones. */
final class Pool {
    /** Its tasks that have a thread. */
    private int running;

    /** Does what `execute` would: starts the task, queues it, grows past the core, or rejects it. */
    void execute(ThreadPoolExecutor executor, Runnable task) {
        // Real threads, which it gets when a library gives it tasks, would take this one from the queue.
        if (running < threadsFor(executor) || executor.getPoolSize() > 0) {
            start(executor, task);
        } else if (!executor.getQueue().offer(task)) {
            growOrReject(executor, task);
        }
    }

    private void growOrReject(ThreadPoolExecutor executor, Runnable task) {
        if (running < executor.getMaximumPoolSize()) {
            start(executor, task);
        } else {
            executor.getRejectedExecutionHandler().rejectedExecution(task, executor);
            startQueued(executor);
        }
    }

    /** A handler may have queued a task after the last one had ended, or the core may have grown. */
    void startQueued(ThreadPoolExecutor executor) {
        while (running < threadsFor(executor) && !executor.getQueue().isEmpty()) {
            start(executor, executor.getQueue().poll());
        }
    }

    boolean isBusy() {
        return running > 0;
    }

    private static int threadsFor(ThreadPoolExecutor executor) {
        return Math.max(1, executor.getCorePoolSize());
    }

    private void start(ThreadPoolExecutor executor, Runnable task) {
        running++;
        Scheduler.spawn(Scheduler.me().name, task, new Runnable() {
            /** A task of the baseline runs again after each reset. */
            private boolean hasRun;

            @Override
            public void run() {
                running += hasRun ? 1 : 0;
                hasRun = true;
                try {
                    task.run();
                } finally {
                    running--;
                    goOn(executor);
                }
            }
        });
    }

    private void goOn(ThreadPoolExecutor executor) {
        Runnable next = running < executor.getMaximumPoolSize() ? executor.getQueue().poll() : null;
        if (next != null) {
            start(executor, next);
        } else if (executor.isShutdown()) {
            // This lets it terminate, if that was the last task.
            executor.shutdown();
        }
    }
}
