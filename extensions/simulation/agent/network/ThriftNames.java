package tabletproof;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.TreeMap;

/** Reads the fields of Thrift's structs from the frontend's generated classes, for wire/thriftFields.ts. */
final class ThriftNames {
    private static final String PACKAGE = Frontend.PACKAGE + "thrift.";

    private ThriftNames() {}

    /** By the number of each field, its name and the struct that it holds. Empty if there is no such class. */
    static String text(String struct) {
        Map<String, Object> fields = new TreeMap<>();
        try {
            Class<?> numbers = Frontend.type(PACKAGE + struct + "$_Fields");
            for (Object field : numbers.getEnumConstants()) {
                String name = (String) numbers.getMethod("getFieldName").invoke(field);
                String held = innermost(Frontend.type(PACKAGE + struct).getDeclaredField(name).getGenericType());
                Object number = numbers.getMethod("getThriftFieldId").invoke(field);
                fields.put(number.toString(), Map.of("name", name, "type", held));
            }
        } catch (ReflectiveOperationException e) {
            // A union keeps its value in no field of its own.
            fields.clear();
        }
        return Json.text(fields);
    }

    /** Of a list its items, and of a map its values. */
    static String innermost(Type type) {
        if (type instanceof ParameterizedType) {
            Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
            return innermost(arguments[arguments.length - 1]);
        }
        return type.getTypeName().replace(PACKAGE, "");
    }
}
