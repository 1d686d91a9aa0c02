package tabletproof;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** Statements come over the real MySQL port. Each waits there until the kit admits it. */
public final class Statements {
    /** In place of an id: the statements of other clients, if there are any. */
    private static final int ANY = 0;
    private static final ArrayDeque<Actor> ARRIVED = new ArrayDeque<>();
    private static final Map<Actor, Integer> IDS = new HashMap<>();

    private Statements() {}

    /** A statement begins. */
    public static void arrive() {
        Actor actor = Scheduler.enrol("statement", Thread.currentThread());
        synchronized (ARRIVED) {
            ARRIVED.add(actor);
            ARRIVED.notifyAll();
        }
        Scheduler.awaitTurn(actor);
        actor.isObserver = !Timers.isClientWaiting();
        Views.noteSession();
    }

    /** Its answer is written. */
    public static void leave() {
        Locks.endWork(Scheduler.me());
        Driver.send(Driver.Kind.REPLY, IDS.remove(Scheduler.me()), new byte[0]);
        Scheduler.leave();
    }

    static void admit(int id) throws InterruptedException {
        synchronized (ARRIVED) {
            while (ARRIVED.isEmpty() && id != ANY) {
                ARRIVED.wait();
            }
            if (!ARRIVED.isEmpty()) {
                IDS.put(ARRIVED.peek(), id);
                Scheduler.makeReady(ARRIVED.poll());
            }
        }
    }
}
