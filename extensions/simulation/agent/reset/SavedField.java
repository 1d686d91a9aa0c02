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
        reference = bytes == REFERENCE ? References.get(owner, offset) : null;
        bits = readBits();
    }

    /** Whether the field still has that value. */
    boolean isCurrent() {
        return bytes == REFERENCE ? References.get(owner, offset) == reference : readBits() == bits;
    }

    private long readBits() {
        switch (bytes) {
            case Long.BYTES:
                return UNSAFE.getLong(owner, offset);
            case Integer.BYTES:
                return UNSAFE.getInt(owner, offset);
            case Short.BYTES:
                return UNSAFE.getShort(owner, offset);
            case Byte.BYTES:
                return UNSAFE.getByte(owner, offset);
            default:
                return 0;
        }
    }

    void restore() {
        switch (bytes) {
            case Long.BYTES:
                UNSAFE.putLong(owner, offset, bits);
                break;
            case Integer.BYTES:
                UNSAFE.putInt(owner, offset, (int) bits);
                break;
            case Short.BYTES:
                UNSAFE.putShort(owner, offset, (short) bits);
                break;
            case Byte.BYTES:
                UNSAFE.putByte(owner, offset, (byte) bits);
                break;
            default:
                restoreReference();
        }
    }

    /** Each write of a reference is work for the next garbage collection, and few have changed. */
    private void restoreReference() {
        if (References.get(owner, offset) != reference) {
            References.put(owner, offset, reference);
        }
    }
}
