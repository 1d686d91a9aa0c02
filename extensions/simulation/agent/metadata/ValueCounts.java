package tabletproof;

import java.util.LinkedHashMap;
import java.util.Map;

/** How often each saved field of a catalog has each value. Builds can compare that, although their ids differ. */
final class ValueCounts {
    private static final int MOST_CHARACTERS = 100;

    /** A field stands before those of the objects that it holds. */
    private final Map<String, Map<String, Integer>> fields = new LinkedHashMap<>();

    private ValueCounts() {}

    static Map<String, Map<String, Integer>> of(Tree catalog) {
        ValueCounts counts = new ValueCounts();
        counts.addFields(catalog);
        return counts.fields;
    }

    private void addFields(Tree object) {
        for (int i = 0; i < object.keys.length; i++) {
            String field = ((Shape.Slot) object.keys[i]).name;
            add(fields.computeIfAbsent(field, name -> new LinkedHashMap<>()), "", object.values[i]);
        }
    }

    private void add(Map<String, Integer> counts, String prefix, Object value) {
        if (Tree.isObject(value)) {
            counts.merge("an object", 1, Integer::sum);
            addFields((Tree) value);
        } else if (value instanceof Tree) {
            addMembers(counts, (Tree) value);
        } else {
            counts.merge(value == null ? "empty" : prefix + text(value), 1, Integer::sum);
        }
    }

    /** The key of a property belongs to its value. Other keys are mostly ids. */
    private void addMembers(Map<String, Integer> counts, Tree collection) {
        for (int i = 0; i < collection.keys.length; i++) {
            Object key = collection.keys[i];
            boolean isNamed = !collection.isOrdered && key instanceof String && !key.equals(collection.values[i]);
            add(counts, isNamed ? text(key) + "=" : "", collection.values[i]);
        }
    }

    private static String text(Object value) {
        String text = value instanceof Enum ? ((Enum<?>) value).name() : value.toString();
        return text.length() > MOST_CHARACTERS ? text.substring(0, MOST_CHARACTERS) + "... #" + text.hashCode() : text;
    }
}
