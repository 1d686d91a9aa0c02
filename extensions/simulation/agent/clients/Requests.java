package tabletproof;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** Requests of clients. Each has its own task: the checks see how it ends, and one that waits holds up no other. */
final class Requests {
    private final Actor caller = Scheduler.me();
    private final Set<String> answered = new TreeSet<>();
    private int open;
    private boolean isLeft;

    /** The request says whether it was answered. It may start others. */
    void start(String thread, String name, Callable<Boolean> request) {
        open++;
        Scheduler.spawn(thread, () -> {
            Scheduler.me().whenHeld = () -> leave(name);
            try {
                if (isAnswered(request)) {
                    answered.add(name);
                }
            } finally {
                if (--open == 0 && !isLeft) {
                    Scheduler.wake(caller);
                }
            }
        });
    }

    private void leave(String name) {
        if (!isLeft) {
            isLeft = true;
            answered.add(name);
            Scheduler.wake(caller);
        }
    }

    /** Waits for all, or until a pause holds one, and names those that were answered. */
    Set<String> answered() {
        while (open > 0 && !isLeft) {
            Scheduler.block(caller, Scheduler.FOREVER, Requests.class.getName());
        }
        return answered;
    }

    /** A checked exception is a refusal, or says that this release lacks the view. */
    private static boolean isAnswered(Callable<Boolean> request) {
        try {
            return request.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            return false;
        }
    }
}
