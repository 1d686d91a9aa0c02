package tabletproof;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Reads the frontend's fields without running its code. A saved field also goes by its lasting key in images. */
final class Fields {
    private static final Map<Class<?>, Map<String, Field>> BY_NAME = new HashMap<>();

    private Fields() {}

    /** The value at the end of a path of names. */
    static Object get(Object start, String... path) throws ReflectiveOperationException {
        Object value = start;
        for (String name : path) {
            Field field = of(value.getClass()).get(name);
            if (field == null) {
                throw new NoSuchFieldException(value.getClass().getName() + "." + name);
            }
            value = field.get(value);
        }
        return value;
    }

    static boolean has(Object owner, String name) throws ReflectiveOperationException {
        return of(owner.getClass()).containsKey(name);
    }

    /** The members of the list, map or Guava table at the end of a path. */
    static Collection<?> members(Object start, String... path) throws ReflectiveOperationException {
        Object held = get(start, path);
        if (held instanceof Map) {
            return ((Map<?, ?>) held).values();
        }
        return (Collection<?>) (held instanceof Collection
                ? held
                : Frontend.type("com.google.common.collect.Table").getMethod("values").invoke(held));
    }

    private static Map<String, Field> of(Class<?> type) throws ReflectiveOperationException {
        if (!BY_NAME.containsKey(type)) {
            Map<String, Field> fields = new HashMap<>(type == Object.class ? Map.of() : of(type.getSuperclass()));
            for (Field field : type.getDeclaredFields()) {
                field.trySetAccessible();
                fields.put(field.getName(), field);
                fields.put(keyOf(field), field);
            }
            BY_NAME.put(type, fields);
        }
        return BY_NAME.get(type);
    }

    private static String keyOf(Field field) throws ReflectiveOperationException {
        for (Annotation each : field.getAnnotations()) {
            if (each.annotationType().getSimpleName().equals("SerializedName")) {
                return (String) each.annotationType().getMethod("value").invoke(each);
            }
        }
        return field.getName();
    }
}
