package tabletproof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An immutable copy of an object or a collection. Its values are trees, constants, or null for whatever is empty. */
final class Tree {
    /** Null for a collection. */
    final Shape shape;
    final boolean isOrdered;
    /** Slots, or what names each member. */
    final Object[] keys;
    final Object[] values;
    private Map<Object, Integer> places;

    Tree(Shape shape, boolean isOrdered, Object[] keys, Object[] values) {
        this.shape = shape;
        this.isOrdered = isOrdered;
        this.keys = keys;
        this.values = values;
    }

    /** Where a key is, or -1. It is mostly where it is in a similar tree. */
    int placeOf(Object key, int guess) {
        if (guess < keys.length && areEqual(key, keys[guess])) {
            return guess;
        }
        if (places == null) {
            places = new HashMap<>();
            for (int i = 0; i < keys.length; i++) {
                places.put(keys[i], i);
            }
        }
        return places.getOrDefault(key, -1);
    }

    /** As Objects.equals, but without a virtual call for the most frequent classes. */
    static boolean areEqual(Object one, Object other) {
        if (one == other || one == null || one instanceof Tree) {
            return one == other;
        } else if (one instanceof Long) {
            return ((Long) one).equals(other);
        }
        return one instanceof String ? ((String) one).equals(other) : one.equals(other);
    }

    /** Null if the parent is no tree, or lacks the key. */
    static Object child(Object parent, Object key, int guess) {
        int place = parent instanceof Tree ? ((Tree) parent).placeOf(key, guess) : -1;
        return place < 0 ? null : ((Tree) parent).values[place];
    }

    Object at(List<Object> path) {
        Object value = this;
        for (Object key : path) {
            value = child(value, key, 0);
        }
        return value;
    }

    static boolean isObject(Object value) {
        return value instanceof Tree && ((Tree) value).shape != null;
    }

    /** The same for equal trees. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < keys.length; i++) {
            if (values[i] != null) {
                parts.add(isOrdered || keys[i].equals(values[i]) ? values[i].toString() : keys[i] + "=" + values[i]);
            }
        }
        if (shape == null && !isOrdered) {
            parts.sort(null);
        }
        return (shape == null ? "" : shape.name) + parts;
    }
}
