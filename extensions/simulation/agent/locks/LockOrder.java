package tabletproof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/** The orders in which actors have taken locks in this scenario. Only a new one costs a stack. */
final class LockOrder {
    /** By the name of the actor. */
    private static final Map<String, Chain> ROOTS = new HashMap<>();
    /** Locks of one sort have an order only as objects: for each outer and inner one, a bit for each pair of modes. */
    private static final Map<Object, Map<Object, Integer>> PAIRS = new IdentityHashMap<>();

    /** Sorts of locks with their modes, each taken while those before it were held. */
    static final class Chain {
        private final ArrayList<Chain> longer = new ArrayList<>(0);
        private Claim last;
        private boolean isKnown;

        Chain with(Claim claim) {
            for (int i = 0; i < longer.size(); i++) {
                Chain chain = longer.get(i);
                if (chain.last.mode == claim.mode && chain.last.name.equals(claim.name)) {
                    return chain;
                }
            }
            Chain chain = new Chain();
            chain.last = claim;
            longer.add(chain);
            return chain;
        }
    }

    private LockOrder() {}

    static Chain chainOf(Actor actor) {
        if (actor.held.isEmpty()) {
            return ROOTS.computeIfAbsent(actor.name, each -> new Chain());
        }
        return actor.held.get(actor.held.size() - 1).chain;
    }

    /** Notes that an actor asks for a lock that it does not hold yet. */
    static Chain extend(Actor me, Claim wanted) {
        Chain chain = chainOf(me).with(wanted);
        if (wanted.isUncontested) {
            return chain;
        }
        boolean isNew = !chain.isKnown && Notices.concern(me);
        chain.isKnown |= isNew;
        for (int i = 0; i < me.held.size(); i++) {
            Claim held = me.held.get(i);
            if (held.name.equals(wanted.name) ? isNewPair(held, wanted) && Notices.concern(me) : isNew) {
                wanted.origin = wanted.origin == null ? new Throwable() : wanted.origin;
                Cycles.add(new Cycles.Edge(me, held, wanted));
            }
        }
        return chain;
    }

    private static boolean isNewPair(Claim outer, Claim inner) {
        Map<Object, Integer> inners = PAIRS.computeIfAbsent(outer.lock, each -> new IdentityHashMap<>(2));
        int modes = inners.getOrDefault(inner.lock, 0);
        int mode = 1 << (outer.mode.ordinal() * Claim.Mode.values().length + inner.mode.ordinal());
        inners.put(inner.lock, modes | mode);
        return (modes & mode) == 0;
    }

    static void forget() {
        ROOTS.clear();
        PAIRS.clear();
        Cycles.forget();
        ManagedLocks.forget();
    }
}
