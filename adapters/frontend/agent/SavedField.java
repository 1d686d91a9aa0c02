package tabletproof;

import static tabletproof.Scheduler.UNSAFE;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;

/** The value that one field of one object had. */
final class SavedField {
    private static final int REFERENCE = 0;
    private static final Map<Class<?>, Integer> BYTES = Map.of(long.class, 8, double.class, 8, int.class, 4,
            float.class, 4, short.class, 2, char.class, 2, byte.class, 1, boolean.class, 1);

    final Object reference;
    private final Object owner;
    private final long offset;
    private final int bytes;
    private final long bits;

    SavedField(Object object, Field field) {
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        owner = isStatic ? UNSAFE.staticFieldBase(field) : object;
        offset = isStatic ? UNSAFE.staticFieldOffset(field) : UNSAFE.objectFieldOffset(field);
        bytes = BYTES.getOrDefault(field.getType(), REFERENCE);
        reference = bytes == REFERENCE ? UNSAFE.getReference(owner, offset) : null;
        bits = switch (bytes) {
            case Long.BYTES -> UNSAFE.getLong(owner, offset);
            case Integer.BYTES -> UNSAFE.getInt(owner, offset);
            case Short.BYTES -> UNSAFE.getShort(owner, offset);
            case Byte.BYTES -> UNSAFE.getByte(owner, offset);
            default -> 0;
        };
    }

    void restore() {
        switch (bytes) {
            case Long.BYTES -> UNSAFE.putLong(owner, offset, bits);
            case Integer.BYTES -> UNSAFE.putInt(owner, offset, (int) bits);
            case Short.BYTES -> UNSAFE.putShort(owner, offset, (short) bits);
            case Byte.BYTES -> UNSAFE.putByte(owner, offset, (byte) bits);
            default -> restoreReference();
        }
    }

    /** Each write of a reference is work for the next garbage collection, and few have changed. */
    private void restoreReference() {
        if (UNSAFE.getReference(owner, offset) != reference) {
            UNSAFE.putReference(owner, offset, reference);
        }
    }
}
