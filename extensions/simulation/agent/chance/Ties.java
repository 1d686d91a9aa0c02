package tabletproof;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Under some schedules, scheduler and balancer take what their own comparators call equal in another order. */
@SuppressWarnings("unchecked")
public final class Ties {
    /** Other code may rely on a stable sort. */
    private static final String SCHEDULING = Frontend.PACKAGE + "clone.";

    private Ties() {}

    /** For PriorityQueue.poll. */
    public static Object poll(Object receiver) {
        PriorityQueue<Object> queue = (PriorityQueue<Object>) receiver;
        if (queue.isEmpty() || !Schedule.reordersTables()) {
            return queue.poll();
        }
        List<Object> equals = new ArrayList<>(List.of(queue.poll()));
        while (!queue.isEmpty() && compare(queue, equals.get(0), queue.peek()) == 0) {
            equals.add(queue.poll());
        }
        Schedule.shuffle(equals);
        queue.addAll(equals.subList(1, equals.size()));
        return equals.get(0);
    }

    /** For List.sort. */
    public static void sort(Object list, Comparator<Object> order, String site) {
        sort((List<Object>) list, order, site);
    }

    /** For Collections.sort. */
    public static void sort(List<Object> list, Comparator<Object> order, String site) {
        if (Schedule.reordersTables() && site.startsWith(SCHEDULING)) {
            Schedule.shuffle(list);
        }
        Collections.sort(list, order);
    }

    /** For Collections.sort in the natural order. */
    public static void sort(List<Object> list, String site) {
        sort(list, null, site);
    }

    private static int compare(PriorityQueue<Object> queue, Object one, Object other) {
        Comparator<? super Object> order = queue.comparator();
        return order == null ? ((Comparable<Object>) one).compareTo(other) : order.compare(one, other);
    }
}
