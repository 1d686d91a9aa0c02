package tabletproof;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A place in which a catalog is not as expected. */
final class Difference {
    private static final int MOST_CHARACTERS = 200;
    private static final Tree EMPTY = new Tree(null, false, new Object[0], new Object[0]);

    /** The keys that lead to it. */
    final List<Object> path;
    final Object expected;
    final Object actual;

    Difference(List<Object> path, Object expected, Object actual) {
        this.path = List.copyOf(path);
        this.expected = expected;
        this.actual = actual;
    }

    static List<Difference> between(Object expected, Object actual) {
        List<Difference> found = new ArrayList<>();
        collect(expected, actual, new ArrayList<>(), found);
        return found;
    }

    private static void collect(Object expected, Object actual, List<Object> path, List<Difference> found) {
        if (Objects.equals(expected, actual)) {
            return;
        }
        Object one = Objects.requireNonNullElse(expected, EMPTY);
        Object other = Objects.requireNonNullElse(actual, EMPTY);
        boolean isAlike = one instanceof Tree && other instanceof Tree && areRelated((Tree) one, (Tree) other);
        if (isAlike) {
            collectWithin((Tree) one, (Tree) other, path, found);
        }
        if (!isAlike || isReordered((Tree) one, (Tree) other)) {
            found.add(new Difference(path, expected, actual));
        }
    }

    /** Gson may read an object back as its superclass. That matters only if the subclass saves more. */
    private static boolean areRelated(Tree one, Tree other) {
        return one.shape == other.shape || (one.shape != null && other.shape != null && one.shape.isSavedAs(other.shape));
    }

    private static void collectWithin(Tree expected, Tree actual, List<Object> path, List<Difference> found) {
        boolean hasSameKeys = expected.keys == actual.keys;
        int last = path.size();
        path.add(null);
        for (int i = 0; i < expected.keys.length; i++) {
            Object value = hasSameKeys ? actual.values[i] : Tree.child(actual, expected.keys[i], i);
            if (value != expected.values[i]) {
                path.set(last, expected.keys[i]);
                collect(expected.values[i], value, path, found);
            }
        }
        for (int i = 0; !hasSameKeys && i < actual.keys.length; i++) {
            if (expected.placeOf(actual.keys[i], i) < 0) {
                path.set(last, actual.keys[i]);
                collect(null, actual.values[i], path, found);
            }
        }
        path.remove(last);
    }

    private static boolean isReordered(Tree expected, Tree actual) {
        int latest = -1;
        for (int i = 0; expected.isOrdered && actual.isOrdered && i < expected.keys.length; i++) {
            int place = actual.placeOf(expected.keys[i], i);
            if (place >= 0 && place < latest) {
                return true;
            }
            latest = Math.max(latest, place);
        }
        return false;
    }

    /** Whether an image is meant to hold this place. */
    boolean isSaved() {
        return path.stream().allMatch(Difference::isSavedKey);
    }

    private static boolean isSavedKey(Object key) {
        return !(key instanceof Shape.Slot) || ((Shape.Slot) key).isSaved;
    }

    /** Of a place that is not saved, the path to the first field that no image holds. */
    List<Object> toFirstDerived() {
        return path.subList(0, 1 + (int) path.stream().takeWhile(Difference::isSavedKey).count());
    }

    /** The same for the same values in one field of an object with an id, wherever that is kept. */
    Object withinItsObject() {
        int start = path.size() - 1;
        while (start > 0 && !(path.get(start) instanceof Long)) {
            start--;
        }
        return Arrays.asList(path.get(start), path.get(path.size() - 1), expected, actual);
    }

    /** Whether the collection at this path lacks a member. */
    boolean isLossFrom(List<Object> collection) {
        return actual == null && path.subList(0, path.size() - 1).equals(collection);
    }

    /** Whether one of these collections lacks a member. */
    boolean isLossFrom(Set<String> fields) {
        Object holder = path.get(Math.max(0, path.size() - 2));
        return actual == null && holder instanceof Shape.Slot && fields.contains(((Shape.Slot) holder).name);
    }

    /** How the actual value differs, in words without ids. A clone under way is no lost replica, so states count. */
    String how() {
        if (expected == null || actual == null) {
            return actual == null ? "missing" + stateOf(expected) : "extra" + stateOf(actual);
        } else if (expected instanceof Number && actual instanceof Number) {
            return isLower((Number) actual, (Number) expected) ? "lower" : "higher";
        }
        return howReplaced();
    }

    private String howReplaced() {
        if (expected instanceof Enum || expected instanceof Boolean) {
            return text(actual) + " for " + text(expected);
        }
        return expected instanceof Tree && !Tree.isObject(expected) ? "reordered" : "different";
    }

    private static boolean isLower(Number one, Number other) {
        return one.longValue() < other.longValue() || one.doubleValue() < other.doubleValue();
    }

    private static String stateOf(Object value) {
        Tree tree = Tree.isObject(value) ? (Tree) value : EMPTY;
        for (int i = 0; i < tree.keys.length; i++) {
            String name = tree.keys[i].toString();
            boolean isState = name.endsWith("tate") || name.endsWith("tatus");
            if (isState && tree.values[i] instanceof Enum && ((Shape.Slot) tree.keys[i]).isSaved) {
                return " " + text(tree.values[i]);
            }
        }
        return "";
    }

    /** For replaying/report.ts: each step of its path, with the object that it leads to. */
    Map<String, Object> describe(Tree expectedRoot, Tree actualRoot) {
        List<Object> steps = new ArrayList<>();
        Object one = expectedRoot;
        Object other = actualRoot;
        for (Object key : path) {
            Map<String, Object> step = stepTo(key, (Tree) (Tree.child(one, key, 0) == null ? other : one));
            one = Tree.child(one, key, 0);
            other = Tree.child(other, key, 0);
            step.put("expected", outline(one));
            step.put("actual", outline(other));
            steps.add(step);
        }
        return new LinkedHashMap<>(Map.of("path", steps, "how", how(), "expected", text(expected), "actual", text(actual)));
    }

    private static Map<String, Object> stepTo(Object key, Tree parent) {
        Map<String, Object> step = new LinkedHashMap<>();
        Object value = Tree.child(parent, key, 0);
        step.put("field", key instanceof Shape.Slot ? ((Shape.Slot) key).name : null);
        step.put("isSavedOnlyByMain", key instanceof Shape.Slot && ((Shape.Slot) key).isSavedOnlyByMain ? true : null);
        step.put("key", text(key));
        step.put("place", parent.isOrdered ? (Object) parent.placeOf(key, 0) : null);
        step.put("type", Tree.isObject(value) ? ((Tree) value).shape.name : null);
        return step;
    }

    /** The names, ids, states, flags and versions of an object. */
    private static Map<String, Object> outline(Object value) {
        Tree tree = Tree.isObject(value) ? (Tree) value : EMPTY;
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < tree.keys.length; i++) {
            if (((Shape.Slot) tree.keys[i]).isTelling && tree.values[i] != null && !(tree.values[i] instanceof Tree)) {
                fields.put(tree.keys[i].toString(), text(tree.values[i]));
            }
        }
        return fields.isEmpty() ? null : fields;
    }

    private static String text(Object value) {
        String text = value instanceof Enum ? ((Enum<?>) value).name() : Objects.toString(value, "");
        return text.length() > MOST_CHARACTERS ? text.substring(0, MOST_CHARACTERS) + "..." : text;
    }
}
