package tabletproof;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/** Each checkpoint makes a catalog of its own, and would spend nine tenths of its time on the table of SQL functions. */
public final class Functions {
    private static Object first;

    private Functions() {}

    /** For FunctionSet.init. Built-in functions never change and are in no image, so all catalogs get the first one's. */
    public static Object share(Object table) throws IllegalAccessException {
        if (first == null) {
            first = table;
            return null;
        }
        for (Field field : table.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                field.set(table, field.get(first));
            }
        }
        return Hooks.SKIP;
    }
}
