package tabletproof;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the objects of one class are copied into a {@link Tree}. */
final class Shape {
    /** A constant is kept as it is, and a scalar by its present value. A wrapper stands for what its view gives. */
    enum Kind { CONSTANT, SCALAR, WRAPPER, MAP, LIST, SET, OBJECT, IGNORED }

    /** The names of fields, from the kit. */
    static final Set<String> SAVED_BY_MAIN = new HashSet<>();
    private static final Pattern CONSTANTS = Pattern.compile("java\\.lang\\.(String|Long|Integer|Short|Byte|Double|Float"
            + "|Boolean|Character)|java\\.math\\..*|java\\.time\\.\\w+|java\\.util\\.UUID|com\\.staros\\.proto\\.\\w+");
    private static final Pattern SCALARS = Pattern.compile("\\[B|java\\.util\\.(Date|BitSet|regex\\.Pattern"
            + "|concurrent\\.atomic\\.Atomic(Long|Integer|Boolean))");
    private static final Pattern OBJECTS = Pattern.compile("com\\.starrocks\\..*|com\\.google\\..*\\.(Range|Cut(\\$.*)?)");
    /** System tables are code, and to read a cache changes it. */
    private static final Pattern UNREAD = Pattern.compile(".*\\$\\$Lambda.*|.*\\.(catalog\\.system|cache)\\..*");
    /** The views of Guava's collections, by the names of their interfaces. */
    private static final Map<String, String> VIEWS = Map.of("Multimap", "asMap", "Table", "rowMap");
    private static final Set<String> IDS = Set.of("id", "transactionId", "jobId", "backendId");
    private static final Map<Class<?>, Shape> ALL = new IdentityHashMap<>();
    /** By the hash of the class's name. Under Java's first compiler, the hash of a class is a native call. */
    private static final Shape[] RECENT = new Shape[1 << 12];
    private static final Map<Class<?>, List<Slot>> DECLARED = new HashMap<>();

    final String name;
    final Kind kind;
    final Method view;
    final Slot[] slots;
    final Slot[] savedSlots;
    /** What tells its objects apart in a list or a set. A replica may keep its id on another backend. */
    final Slot[] ids;
    final Class<?> type;

    /** A field. */
    static final class Slot {
        final Field field;
        final FieldReader reader;
        final String name;
        /** By this build, or by main. */
        final boolean isSaved;
        final boolean isSavedOnlyByMain;
        /** The kit needs it to name an object, or to tell the causes of a difference apart. */
        final boolean isTelling;

        Slot(Field field, boolean isSavedHere) {
            this.field = field;
            reader = new FieldReader(field);
            this.name = nameOf(field.getDeclaringClass()) + "." + field.getName();
            isSavedOnlyByMain = !isSavedHere && SAVED_BY_MAIN.contains(name);
            isSaved = isSavedHere || isSavedOnlyByMain;
            isTelling = isSaved && (field.getType() == boolean.class
                    || field.getName().matches("(?i)(backend)?id|.*(name|label|state|status|version)|host"));
        }

        @Override
        public String toString() {
            return field.getName();
        }
    }

    private Shape(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        name = nameOf(type);
        view = viewOf(type);
        kind = view == null ? kindOf(type) : Kind.WRAPPER;
        List<Slot> all = new ArrayList<>();
        for (Class<?> each = type; kind == Kind.OBJECT && matches(OBJECTS, each); each = each.getSuperclass()) {
            all.addAll(0, DECLARED.computeIfAbsent(each, Shape::slotsIn));
        }
        slots = all.toArray(Slot[]::new);
        savedSlots = all.stream().filter(slot -> slot.isSaved).toArray(Slot[]::new);
        ids = Stream.of(savedSlots).filter(slot -> IDS.contains(slot.toString()) && slot.field.getType() == long.class)
                .toArray(Slot[]::new);
    }

    static Shape of(Object object) throws ReflectiveOperationException {
        Class<?> type = object.getClass();
        int place = type.getName().hashCode() & (RECENT.length - 1);
        if (RECENT[place] == null || RECENT[place].type != type) {
            if (!ALL.containsKey(type)) {
                ALL.put(type, new Shape(type));
            }
            RECENT[place] = ALL.get(type);
        }
        return RECENT[place];
    }

    /** Whether one class extends the other, and both save the same fields. */
    boolean isSavedAs(Shape other) {
        boolean isKin = type.isAssignableFrom(other.type) || other.type.isAssignableFrom(type);
        return isKin && Arrays.equals(savedSlots, other.savedSlots);
    }

    private static Method viewOf(Class<?> type) throws ReflectiveOperationException {
        if (type == AtomicReference.class || type == Optional.class) {
            return type.getMethod("get");
        }
        for (String name : type.getName().startsWith("com.google.") ? VIEWS.keySet() : Set.<String>of()) {
            Class<?> viewed = Frontend.type("com.google.common.collect." + name);
            if (viewed.isAssignableFrom(type)) {
                return viewed.getMethod(VIEWS.get(name));
            }
        }
        return null;
    }

    private static Kind kindOf(Class<?> type) {
        if (Enum.class.isAssignableFrom(type) || matches(CONSTANTS, type)) {
            return Kind.CONSTANT;
        } else if (matches(SCALARS, type)) {
            return Kind.SCALAR;
        }
        return matches(UNREAD, type) ? Kind.IGNORED : kindOfCompound(type);
    }

    private static Kind kindOfCompound(Class<?> type) {
        if (Map.class.isAssignableFrom(type)) {
            return Kind.MAP;
        } else if (List.class.isAssignableFrom(type) || type.isArray()) {
            return Kind.LIST;
        } else if (Collection.class.isAssignableFrom(type)) {
            return Kind.SET;
        }
        return matches(OBJECTS, type) ? Kind.OBJECT : Kind.IGNORED;
    }

    private static List<Slot> slotsIn(Class<?> type) {
        try {
            return Persistence.slotsIn(type);
        } catch (LinkageError e) {
            // A connector may have fields of an optional library. Gson could not save it either.
            return List.of();
        }
    }

    private static boolean matches(Pattern pattern, Class<?> type) {
        return pattern.matcher(type.getName()).matches();
    }

    /** Classes move between packages, and the numbers of anonymous ones change. */
    private static String nameOf(Class<?> type) {
        return type.getName().replaceAll("\\$\\d+", "").replaceAll(".*[.$]", "");
    }
}
