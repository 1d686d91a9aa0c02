package tabletproof;

import java.util.ArrayDeque;

/** A thread for tasks. The one that was freed last is taken first, so that tasks in a row need no switch. */
final class Worker extends Thread {
    private static final ArrayDeque<Worker> FREE = new ArrayDeque<>();

    private volatile Actor actor;

    private Worker() {
        super("worker");
        setDaemon(true);
        setContextClassLoader(ClassLoader.getSystemClassLoader());
    }

    static void assign(Actor actor) {
        Worker worker = FREE.poll();
        if (worker == null) {
            worker = new Worker();
            worker.start();
        }
        actor.thread = worker;
        Scheduler.ACTORS.put(worker, actor);
        worker.actor = actor;
    }

    @Override
    public void run() {
        for (;;) {
            while (actor == null) {
                Scheduler.UNSAFE.park(false, 0);
            }
            Scheduler.awaitTurn(actor);
            if (actor.task != null) {
                Threads.live(actor, actor.task);
                Thread.interrupted();
            }
            actor = null;
            Scheduler.ACTORS.remove(this);
            FREE.push(this);
            Scheduler.handTo(Scheduler.next());
        }
    }
}
