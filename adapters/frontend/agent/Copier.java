package tabletproof;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Copies a catalog into a {@link Tree}. It reads fields, so it takes none of the frontend's locks. The copy shares each
 * equal part with a similar tree, which makes it cheap to keep and to compare.
 */
final class Copier {
    /** Fields that no image holds lead anywhere, so only so many in a row are followed. */
    private static final int MOST_DERIVED = 3;

    /** The objects that are being copied, from the catalog down. Calls through List would not be inlined. */
    private final ArrayList<Object> ancestors = new ArrayList<>();
    private final boolean withDerived;
    private int derived;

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
        boolean isPlain = original instanceof Long || original instanceof Integer || original instanceof Boolean;
        Object copy = isPlain ? original : copy(original, Shape.of(original), similar);
        return Objects.equals(copy, similar) ? similar : copy;
    }

    private Object copy(Object original, Shape shape, Object similar) throws ReflectiveOperationException {
        switch (shape.kind) {
            case CONSTANT:
                return "".equals(original) ? null : original;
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
        Shape.Slot[] slots = withDerived && derived < MOST_DERIVED && !ancestors.isEmpty() ? shape.slots : shape.savedSlots;
        Object[] values = new Object[slots.length];
        ancestors.add(original);
        for (int i = 0; i < slots.length; i++) {
            values[i] = field(original, slots[i], Tree.child(similar, slots[i], i));
        }
        ancestors.remove(ancestors.size() - 1);
        return shared(new Tree(shape, false, slots, values), similar);
    }

    private Object field(Object owner, Shape.Slot slot, Object similar) throws ReflectiveOperationException {
        int before = derived;
        derived += slot.isSaved ? 0 : 1;
        Object copy = copy(slot.reader.read(owner, similar), similar);
        derived = before;
        // The catalog's own numbers and texts only name the file.
        return ancestors.size() == 1 && !(copy instanceof Tree) ? null : copy;
    }

    private boolean isAncestor(Object object) {
        for (int i = 0; i < ancestors.size(); i++) {
            if (ancestors.get(i) == object) {
                return true;
            }
        }
        return false;
    }

    private Object map(Map<?, ?> map, Object similar) throws ReflectiveOperationException {
        Object[] keys = new Object[map.size()];
        Object[] values = new Object[keys.length];
        boolean isEmpty = true;
        int place = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!isDistinct(entry.getKey())) {
                return null;
            }
            keys[place] = keyOf(entry.getKey());
            values[place] = copy(entry.getValue(), Tree.child(similar, keys[place], place));
            isEmpty &= values[place++] == null;
        }
        return isEmpty ? null : shared(new Tree(null, false, keys, values), similar);
    }

    /** In a list, objects without ids go by their places. */
    private Object collection(Object[] members, boolean isOrdered, Object similar) throws ReflectiveOperationException {
        Object[] keys = new Object[members.length];
        Object[] values = new Object[keys.length];
        Map<Object, Integer> counts = new HashMap<>();
        for (int i = 0; i < keys.length; i++) {
            Object key = isOrdered && !hasName(members[i]) ? (Object) i : keyOf(members[i]);
            int count = counts.merge(key, 1, Integer::sum);
            keys[i] = count == 1 ? key : key + " #" + count;
            values[i] = copy(members[i], Tree.child(similar, keys[i], i));
        }
        return keys.length == 0 ? null : shared(new Tree(null, isOrdered, keys, values), similar);
    }

    /** Parsed expressions, for example, have no saved field that would tell them apart. */
    private static boolean isDistinct(Object key) throws ReflectiveOperationException {
        return key == null || Shape.of(key).kind != Shape.Kind.OBJECT || Shape.of(key).savedSlots.length > 0;
    }

    private static boolean hasName(Object member) throws ReflectiveOperationException {
        return member != null && (Shape.of(member).kind == Shape.Kind.CONSTANT || Shape.of(member).ids.length > 0);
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

    private Object keyOf(Object original) throws ReflectiveOperationException {
        if (hasName(original)) {
            return Shape.of(original).kind == Shape.Kind.CONSTANT ? original : idOf(original, Shape.of(original));
        }
        Copier copier = new Copier(false);
        copier.ancestors.addAll(ancestors);
        return String.valueOf(copier.copy(original, null));
    }

    private static Object idOf(Object original, Shape shape) throws IllegalAccessException {
        Object first = shape.ids[0].field.get(original);
        return shape.ids.length == 1 ? first : List.of(first, shape.ids[1].field.get(original));
    }

    private static Tree shared(Tree tree, Object similar) {
        Tree other = similar instanceof Tree ? (Tree) similar : null;
        boolean isAlike = other != null && other.shape == tree.shape && other.keys.length == tree.keys.length;
        for (int i = 0; isAlike && i < tree.keys.length; i++) {
            isAlike = tree.values[i] == other.values[i] && Objects.equals(tree.keys[i], other.keys[i]);
        }
        return isAlike ? other : tree;
    }
}
