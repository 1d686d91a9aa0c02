package tabletproof;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Reads the fields of bRPC's requests from the annotations of the frontend's classes, for wire/protobufFields.ts. */
final class ProtobufNames {
    private static final List<String> SERVICES = List.of("rpc.PBackendService", "rpc.LakeService");

    private ProtobufNames() {}

    /** As {@link ThriftNames#text}, of a class or of the request of a method. */
    static String text(String name) {
        Map<String, Object> fields = new TreeMap<>();
        try {
            for (Field field : (name.contains(".") ? Frontend.type(name) : requestOf(name)).getDeclaredFields()) {
                Object number = attributeOf(field, "Protobuf", "order");
                if (number != null) {
                    fields.put(number.toString(), describe(field));
                }
            }
        } catch (ReflectiveOperationException e) {
            // The fields are then compared under their numbers.
            fields.clear();
        }
        return Json.text(fields);
    }

    /** The entries of a map are no messages of its values' class. */
    private static Map<String, String> describe(Field field) {
        String held = ThriftNames.innermost(field.getGenericType());
        boolean isMessage = held.startsWith(Frontend.PACKAGE) && !Map.class.isAssignableFrom(field.getType());
        String name = field.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
        return Map.of("name", name, "type", isMessage ? held : "");
    }

    private static Class<?> requestOf(String name) throws ReflectiveOperationException {
        for (String service : SERVICES) {
            for (Method method : Frontend.type(Frontend.PACKAGE + service).getMethods()) {
                if (name.equals(attributeOf(method, "ProtobufRPC", "methodName"))) {
                    return method.getParameterTypes()[0];
                }
            }
        }
        throw new NoSuchMethodException(name);
    }

    private static Object attributeOf(AnnotatedElement element, String type, String name)
            throws ReflectiveOperationException {
        for (Annotation annotation : element.getAnnotations()) {
            if (annotation.annotationType().getSimpleName().equals(type)) {
                return annotation.annotationType().getMethod(name).invoke(annotation);
            }
        }
        return null;
    }
}
