package tabletproof;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies a catalog into a {@link Tree}. It reads fields, so it takes none of the frontend's locks. The copy shares each
 * equal part with a similar tree, which makes it cheap to keep and to compare.
 */
final class Copier {
    /** Fields that no image holds lead anywhere, so only so many in a row are followed. */
    private static final int MOST_DERIVED = 3;

    private final boolean withDerived;
    private Ancestor ancestors;
    private int derived;

    /** An object that is being copied, with those above it up to the catalog. */
    private static final class Ancestor {
        final Object object;
        final Ancestor parent;

        Ancestor(Object object, Ancestor parent) {
            this.object = object;
            this.parent = parent;
        }
    }

    private Copier(boolean withDerived) {
        this.withDerived = withDerived;
    }

    /** With `withDerived`, saved objects also have the fields that no image holds. */
    static Tree copy(Object catalog, boolean withDerived, Tree similar) throws Exception {
        return (Tree) Isolation.run(catalog, false, Clock.millis(), () -> new Copier(withDerived).copy(catalog, similar));
    }

    private Object copy(Object original, Object similar) throws ReflectiveOperationException {
        if (original == null || original == similar) {
            return original;
        }
        if (original instanceof String) {
            return ((String) original).isEmpty() ? null : Tree.areEqual(original, similar) ? similar : original;
        }
        Object copy = isPlain(original) ? original : copy(original, shapeOf(original, similar), similar);
        return Tree.areEqual(copy, similar) ? similar : copy;
    }

    private Object copy(Object original, Shape shape, Object similar) throws ReflectiveOperationException {
        switch (shape.kind) {
            case CONSTANT:
                return original;
            case SCALAR:
                return scalar(original);
            case WRAPPER:
                return Optional.empty().equals(original) ? null : copy(shape.view.invoke(original), similar);
            case OBJECT:
                return object(original, shape, similar);
            case MAP:
                return map((Map<?, ?>) original, similar);
            case IGNORED:
                return null;
            default:
                return collection(membersOf(original), shape.kind == Shape.Kind.LIST, similar);
        }
    }

    /** The most frequent constants, which are known without a shape. */
    private static boolean isPlain(Object value) {
        return value instanceof Long || value instanceof String || value instanceof Integer || value instanceof Boolean;
    }

    private static Shape shapeOf(Object original, Object similar) throws ReflectiveOperationException {
        Shape likely = similar instanceof Tree ? ((Tree) similar).shape : null;
        return likely != null && likely.type == original.getClass() ? likely : Shape.of(original);
    }

    private static Object scalar(Object original) {
        if (original instanceof Number) {
            return ((Number) original).longValue();
        }
        return original instanceof byte[] ? Base64.getEncoder().encodeToString((byte[]) original) : original.toString();
    }

    private Object object(Object original, Shape shape, Object similar) throws ReflectiveOperationException {
        if (isAncestor(original)) {
            return null;
        } else if (derived > 0 && shape.ids.length > 0) {
            // It is compared where it is saved.
            return shape.name + " " + idOf(original, shape);
        }
        Shape.Slot[] slots = withDerived && derived < MOST_DERIVED && ancestors != null ? shape.slots : shape.savedSlots;
        Tree likely = withSlots(shape, slots, similar);
        ancestors = new Ancestor(original, ancestors);
        Object[] values = fields(original, slots, likely.values);
        ancestors = ancestors.parent;
        return values == likely.values ? likely : new Tree(shape, false, slots, values);
    }

    private static Tree withSlots(Shape shape, Shape.Slot[] slots, Object similar) {
        if (similar instanceof Tree && ((Tree) similar).keys == slots) {
            return (Tree) similar;
        }
        Object[] values = new Object[slots.length];
        Arrays.setAll(values, i -> Tree.child(similar, slots[i], i));
        return new Tree(shape, false, slots, values);
    }

    /** Gives the likely values themselves if no field has another. */
    private Object[] fields(Object owner, Shape.Slot[] slots, Object[] likely) throws ReflectiveOperationException {
        Object[] values = likely;
        for (int i = 0; i < slots.length; i++) {
            Object read = slots[i].reader.read(owner, likely[i]);
            Object value = read == likely[i] ? read : field(read, slots[i], likely[i]);
            if (value != likely[i]) {
                values = values == likely ? likely.clone() : values;
                values[i] = value;
            }
        }
        return values;
    }

    private Object field(Object original, Shape.Slot slot, Object similar) throws ReflectiveOperationException {
        int before = derived;
        derived += slot.isSaved ? 0 : 1;
        Object copy = copy(original, similar);
        derived = before;
        // The catalog's own numbers and texts only name the file.
        return ancestors.parent == null && !(copy instanceof Tree) ? null : copy;
    }

    private boolean isAncestor(Object object) {
        for (Ancestor each = ancestors; each != null; each = each.parent) {
            if (each.object == object) {
                return true;
            }
        }
        return false;
    }

    private Object map(Map<?, ?> map, Object similar) throws ReflectiveOperationException {
        Object[] keys = new Object[map.size()];
        if (keys.length == 0) {
            return null;
        }
        Object[] values = new Object[keys.length];
        boolean isEmpty = true;
        int place = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object key = entry.getKey();
            if (!isPlain(key) && !isDistinct(key)) {
                return null;
            }
            keys[place] = isPlain(key) ? key : keyOfMember(key, null);
            values[place] = copy(entry.getValue(), Tree.child(similar, keys[place], place));
            isEmpty &= values[place++] == null;
        }
        return isEmpty ? null : shared(new Tree(null, false, keys, values), similar);
    }

    /** In a list, objects without ids go by their places. */
    private Object collection(Object[] members, boolean isOrdered, Object similar) throws ReflectiveOperationException {
        if (members.length == 0) {
            return null;
        }
        Object[] keys = new Object[members.length];
        Object[] values = new Object[keys.length];
        Map<Object, Integer> counts = new HashMap<>();
        for (int i = 0; i < keys.length; i++) {
            Object key = isPlain(members[i]) ? members[i] : keyOfMember(members[i], isOrdered ? (Object) i : null);
            int count = keys.length == 1 ? 1 : counts.merge(key, 1, Integer::sum);
            keys[i] = count == 1 ? key : key + " #" + count;
            values[i] = copy(members[i], Tree.child(similar, keys[i], i));
        }
        return shared(new Tree(null, isOrdered, keys, values), similar);
    }

    /** Parsed expressions, for example, have no saved field that would tell them apart. */
    private static boolean isDistinct(Object key) throws ReflectiveOperationException {
        return key == null || Shape.of(key).kind != Shape.Kind.OBJECT || Shape.of(key).savedSlots.length > 0;
    }

    private static Object[] membersOf(Object all) {
        if (all instanceof Collection) {
            return ((Collection<?>) all).toArray();
        }
        Object[] members = new Object[Array.getLength(all)];
        for (int i = 0; i < members.length; i++) {
            members[i] = Array.get(all, i);
        }
        return members;
    }

    /** Its value or id; or else its place, if it has one; or else its text. */
    private Object keyOfMember(Object original, Object place) throws ReflectiveOperationException {
        Shape shape = original == null ? null : Shape.of(original);
        if (shape != null && (shape.kind == Shape.Kind.CONSTANT || shape.ids.length > 0)) {
            return shape.kind == Shape.Kind.CONSTANT ? original : idOf(original, shape);
        } else if (place != null) {
            return place;
        }
        Copier copier = new Copier(false);
        copier.ancestors = ancestors;
        return String.valueOf(copier.copy(original, null));
    }

    private static Object idOf(Object original, Shape shape) throws IllegalAccessException {
        Object first = shape.ids[0].reader.read(original, null);
        return shape.ids.length == 1 ? first : List.of(first, shape.ids[1].reader.read(original, null));
    }

    private static Tree shared(Tree tree, Object similar) {
        Tree other = similar instanceof Tree ? (Tree) similar : null;
        boolean isAlike = other != null && other.shape == tree.shape && other.keys.length == tree.keys.length;
        for (int i = 0; isAlike && i < tree.keys.length; i++) {
            isAlike = tree.values[i] == other.values[i] && Tree.areEqual(tree.keys[i], other.keys[i]);
        }
        return isAlike ? other : tree;
    }
}
