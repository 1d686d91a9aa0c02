package com.starrocks.common.util.concurrent.lock;

import java.util.ArrayList;
import java.util.List;

/** Grants locks by id in four modes, with the two methods that the agent hooks in the frontend's class of this name. */
public final class LockManager {
    private final List<List<Object>> grants = new ArrayList<>();

    /** Whoever asks. */
    public static final class Owner {}

    /** Waits until no other owner has the lock in a mode that keeps this one out. */
    public synchronized void lock(long id, Owner owner, String mode) throws InterruptedException {
        while (grants.stream()
                .anyMatch(each -> each.get(0).equals(id) && each.get(1) != owner && clash(each.get(2), mode))) {
            wait();
        }
        grants.add(List.of(id, owner, mode));
    }

    /** Ends one grant. */
    public synchronized void release(long id, Owner owner, String mode) {
        grants.remove(List.of(id, owner, mode));
        notifyAll();
    }

    private static boolean clash(Object one, Object other) {
        List<Object> both = List.of(one, other);
        return both.contains("WRITE") || both.containsAll(List.of("READ", "INTENTION_EXCLUSIVE"));
    }
}
