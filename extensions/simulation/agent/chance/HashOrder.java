package tabletproof;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A hash table promises no order. Under some schedules, the frontend walks through its tables in another one. */
@SuppressWarnings("unchecked")
public final class HashOrder {
    private HashOrder() {}

    /** For Map.entrySet. */
    public static Set<?> entrySet(Object map) {
        return ofMap((Map<Object, Object>) map).entrySet();
    }

    /** For Map.keySet. */
    public static Set<?> keySet(Object map) {
        return ofMap((Map<Object, Object>) map).keySet();
    }

    /** For Map.values. */
    public static Collection<?> values(Object map) {
        return ofMap((Map<Object, Object>) map).values();
    }

    /** For Set.iterator. */
    public static Iterator<?> iterator(Object set) {
        return ofSet((Set<Object>) set).iterator();
    }

    /** For Set.stream. */
    public static Stream<?> stream(Object set) {
        return ofSet((Set<Object>) set).stream();
    }

    /** For what is about to be copied. */
    public static Object source(Object original) {
        if (original instanceof Map<?, ?>) {
            return ofMap((Map<Object, Object>) original);
        }
        return original instanceof Set<?> ? ofSet((Set<Object>) original) : original;
    }

    private static Set<Object> ofSet(Set<Object> set) {
        return Schedule.reordersTables() && set.getClass() == HashSet.class ? new Reordered<>(set, key -> key) : set;
    }

    private static Map<Object, Object> ofMap(Map<Object, Object> map) {
        if (!Schedule.reordersTables() || (map.getClass() != HashMap.class && map.getClass() != ConcurrentHashMap.class)) {
            return map;
        }
        return new AbstractMap<>() {
            @Override
            public Set<Entry<Object, Object>> entrySet() {
                return new Reordered<>(map.entrySet(), Entry::getKey);
            }

            @Override
            public boolean containsKey(Object key) {
                return map.containsKey(key);
            }
        };
    }

    /** A view that reads and removes in the set behind it. */
    private static final class Reordered<T> extends AbstractSet<T> {
        private final Set<T> members;
        private final Function<T, Object> keyOf;

        Reordered(Set<T> members, Function<T, Object> keyOf) {
            this.members = members;
            this.keyOf = keyOf;
        }

        @Override
        public int size() {
            return members.size();
        }

        @Override
        public Iterator<T> iterator() {
            List<T> sorted = new ArrayList<>(members);
            sorted.sort(Comparator.comparingLong(member -> Schedule.placeOf(keyOf.apply(member))));
            Iterator<T> each = sorted.iterator();
            return new Iterator<>() {
                private T last;

                @Override
                public boolean hasNext() {
                    return each.hasNext();
                }

                @Override
                public T next() {
                    last = each.next();
                    return last;
                }

                @Override
                public void remove() {
                    members.remove(last);
                }
            };
        }
    }
}
