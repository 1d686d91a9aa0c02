package tabletproof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the shortest cycle that each new order of two locks closes. It is a suspicion until a pause makes it hang. */
final class Cycles {
    private static final int LONGEST = 4;
    /** By the name of the lock that is held. */
    private static final Map<String, List<Edge>> EDGES = new HashMap<>();
    /** For two names in their order, the length of the shortest cycle that has them. One wrong order makes many. */
    private static final Map<String, Integer> SHORTEST = new HashMap<>();

    /** An actor has asked for one lock while it held another. */
    static final class Edge {
        final Actor actor;
        final Claim held;
        final Claim wanted;
        final List<Claim> allHeld;
        final String names;
        final long turn = Coverage.turn();

        Edge(Actor actor, Claim held, Claim wanted) {
            this.actor = actor;
            this.held = held;
            this.wanted = wanted;
            allHeld = List.copyOf(actor.held);
            names = held.name + " " + wanted.name;
        }

        boolean isWithinSort() {
            return held.name.equals(wanted.name);
        }

        boolean waitsFor(Edge other) {
            boolean isExact = isWithinSort() || other.isWithinSort();
            return isExact ? wanted.lock == other.held.lock && clash(wanted, other.held) : clash(wanted, other.held);
        }

        /** A daemon is in one place at a time, and a lock that both hold may keep one out. */
        boolean canMeet(Edge other) {
            for (Claim own : allHeld) {
                if (other.allHeld.stream().anyMatch(each -> each.lock == own.lock && clash(each, own))) {
                    return false;
                }
            }
            return actor != other.actor || !actor.isDaemon();
        }

        String method() {
            return Frames.locker(wanted.origin.getStackTrace());
        }

        @Override
        public String toString() {
            return method() + " holds " + held + " and asks for " + wanted;
        }
    }

    private Cycles() {}

    private static boolean clash(Claim one, Claim other) {
        return one.name.equals(other.name) && one.mode.excludes(other.mode);
    }

    static void add(Edge edge) {
        Notices.checked("cycle");
        Notices.checked("deadlock");
        List<Edge> path = new ArrayList<>(List.of(edge));
        for (int length = 2; length <= SHORTEST.getOrDefault(edge.names, LONGEST); length++) {
            if (closes(path, length)) {
                tell(path);
            }
        }
        EDGES.computeIfAbsent(edge.held.name, each -> new ArrayList<>()).add(edge);
    }

    /** Makes the path a cycle of this length, or leaves it as it is. */
    private static boolean closes(List<Edge> path, int length) {
        Edge last = path.get(path.size() - 1);
        if (path.size() == length) {
            return last.waitsFor(path.get(0));
        }
        for (Edge next : EDGES.getOrDefault(last.wanted.name, List.of())) {
            if (last.waitsFor(next) && fits(next, path, length)) {
                path.add(next);
                if (closes(path, length)) {
                    return true;
                }
                path.remove(path.size() - 1);
            }
        }
        return false;
    }

    private static boolean fits(Edge next, List<Edge> path, int length) {
        boolean leadsOn = path.size() + 1 < length ? EDGES.containsKey(next.wanted.name) : next.waitsFor(path.get(0));
        return leadsOn && length <= SHORTEST.getOrDefault(next.names, LONGEST) && !path.contains(next)
                && path.stream().allMatch(next::canMeet);
    }

    private static void tell(List<Edge> cycle) {
        cycle.forEach(edge -> SHORTEST.put(edge.names, cycle.size()));
        String names = cycle.stream().map(edge -> edge.held.name).sorted().collect(Collectors.joining(" and "));
        String message = cycle.stream().map(Edge::toString).collect(Collectors.joining("; "));
        if (Notices.incident("cycle", "cycle of " + names, message)) {
            for (Edge edge : cycle) {
                Notices.stack(edge.toString(), edge.wanted.origin.getStackTrace());
                Notices.row("aim", edge.method(), edge.wanted.name, edge.held.name, edge.turn);
            }
        }
    }

    static void forget() {
        EDGES.clear();
        SHORTEST.clear();
    }
}
