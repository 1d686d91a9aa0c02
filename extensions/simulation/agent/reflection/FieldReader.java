package tabletproof;

import static tabletproof.Scheduler.UNSAFE;

import java.lang.reflect.Field;

/** Reads a field of many objects. Under Java's first compiler, Field.get makes a native call each time. */
final class FieldReader {
    private final Field field;
    private final Class<?> type;
    private final boolean isReference;
    private final long offset;

    FieldReader(Field field) {
        this.field = field;
        type = field.getType();
        isReference = !type.isPrimitive();
        offset = UNSAFE.objectFieldOffset(field);
    }

    /** Nothing checks that the owner has the field. A number that equals `likely` is not boxed again. */
    Object read(Object owner, Object likely) throws IllegalAccessException {
        if (isReference) {
            return References.get(owner, offset);
        } else if (type == long.class) {
            long value = UNSAFE.getLong(owner, offset);
            return likely instanceof Long && (Long) likely == value ? likely : (Object) value;
        } else if (type == int.class) {
            int value = UNSAFE.getInt(owner, offset);
            return likely instanceof Integer && (Integer) likely == value ? likely : (Object) value;
        }
        return type == boolean.class ? (Object) UNSAFE.getBoolean(owner, offset) : field.get(owner);
    }
}
