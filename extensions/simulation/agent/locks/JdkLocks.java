package tabletproof;

import java.util.ArrayList;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The frontend's calls of the JDK's locks. */
public final class JdkLocks {
    private static final Map<Object, Identity> IDENTITIES = new WeakHashMap<>();

    /** What the two halves of a read-write lock share. */
    private static final class Identity {
        final String name;
        /** Who has created it, until it is first taken. */
        Actor creator = Scheduler.me();

        Identity(String name) {
            this.name = name;
        }
    }

    /** Under Java's first compiler, making a lambda that captures something is a native call. */
    private static final class Unlocking implements AutoCloseable {
        final Lock lock;

        Unlocking(Lock lock) {
            this.lock = lock;
        }

        @Override
        public void close() {
            lock.unlock();
        }
    }

    private JdkLocks() {}

    /** A lock was just created. It is named after its class until it is put into a field. */
    public static synchronized void name(Object lock, String name) {
        Identity identity = new Identity(name);
        if (lock instanceof ReentrantReadWriteLock) {
            IDENTITIES.put(((ReadWriteLock) lock).readLock(), identity);
            IDENTITIES.put(((ReadWriteLock) lock).writeLock(), identity);
        } else if (lock instanceof Lock) {
            IDENTITIES.put(lock, identity);
        }
    }

    /** The next lock, also one of the lock manager, is taken for this method. */
    public static void takenBy(String method) {
        if (Scheduler.isMyTurn()) {
            Scheduler.running().taker = method;
        }
    }

    private static synchronized Identity identityOf(Lock lock) {
        return IDENTITIES.computeIfAbsent(lock, each -> new Identity(each.getClass().getSimpleName()));
    }

    private static Claim.Mode modeOf(Lock lock) {
        return lock instanceof ReentrantReadWriteLock.ReadLock ? Claim.Mode.READ : Claim.Mode.WRITE;
    }

    private static Claim claimOn(Lock lock) {
        Identity identity = identityOf(lock);
        Claim claim = new Claim(identity, identity.name, modeOf(lock));
        claim.release = new Unlocking(lock);
        claim.isUncontested = identity.creator == Scheduler.running();
        identity.creator = null;
        return claim;
    }

    /** For Lock.lock. Only an interrupt takes a waiter out of the JDK's queue, as the end of a deadlock must. */
    public static void lock(Lock lock) {
        if (!Scheduler.isMyTurn()) {
            lock.lock();
            return;
        }
        try {
            lockInterruptibly(lock);
        } catch (InterruptedException e) {
            lock(lock);
            Thread.currentThread().interrupt();
        }
    }

    /** For Lock.lockInterruptibly. */
    public static void lockInterruptibly(Lock lock) throws InterruptedException {
        acquire(lock, Scheduler.FOREVER);
    }

    /** For Lock.tryLock. It never waits, so it closes no cycle. */
    public static boolean tryLock(Lock lock) {
        boolean isTaken = lock.tryLock();
        if (isTaken && Scheduler.isMyTurn()) {
            Claim claim = claimOn(lock);
            claim.chain = LockOrder.chainOf(Scheduler.running()).with(claim);
            Locks.grant(claim);
        }
        return isTaken;
    }

    /** For Lock.tryLock with a timeout. It counts for the order, since the frontend often waits without one next. */
    public static boolean tryLock(Lock lock, long count, TimeUnit unit) throws InterruptedException {
        return acquire(lock, Math.max(0, unit.toNanos(count)));
    }

    private static boolean acquire(Lock lock, long nanos) throws InterruptedException {
        if (!Scheduler.isMyTurn()) {
            return take(lock, nanos);
        }
        Claim claim = claimOn(lock);
        Locks.request(claim);
        try {
            boolean isTaken = take(lock, nanos);
            if (isTaken) {
                Locks.grant(claim);
            }
            return isTaken;
        } finally {
            Locks.endRequest();
        }
    }

    private static boolean take(Lock lock, long nanos) throws InterruptedException {
        if (nanos != Scheduler.FOREVER) {
            return lock.tryLock(nanos, TimeUnit.NANOSECONDS);
        }
        lock.lockInterruptibly();
        return true;
    }

    /** For Lock.unlock. */
    public static void unlock(Lock lock) {
        lock.unlock();
        if (Scheduler.isMyTurn()) {
            ArrayList<Claim> held = Scheduler.running().held;
            for (int i = held.size() - 1; i >= 0; i--) {
                if (held.get(i).release instanceof Unlocking && ((Unlocking) held.get(i).release).lock == lock) {
                    Locks.left(held.remove(i));
                    return;
                }
            }
        }
    }
}
