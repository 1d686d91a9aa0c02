package tabletproof;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.StringJoiner;

/** Finds and uses members by their forms: `field`, `method(long,String)` or `new(Socket)`. */
final class Reflection {
    private Reflection() {}

    /** The first of these forms that the class has. The message of the exception is the name of what is missing. */
    static AccessibleObject find(Class<?> type, String... forms) throws NoSuchMethodException {
        String name = type.getName() + "." + String.join(" or ", forms);
        try {
            for (String form : forms) {
                AccessibleObject member = form.endsWith(")") ? executable(type, form) : field(type, form);
                if (member != null) {
                    member.trySetAccessible();
                    return member;
                }
            }
        } catch (LinkageError e) {
            throw new NoSuchMethodException(name + " (" + e + ")");
        }
        throw new NoSuchMethodException(name);
    }

    private static Executable executable(Class<?> type, String form) {
        if (form.startsWith("new(")) {
            return among(type.getDeclaredConstructors(), form);
        }
        Executable open = among(type.getMethods(), form);
        return open != null ? open : among(type.getDeclaredMethods(), form);
    }

    private static Executable among(Executable[] candidates, String form) {
        for (Executable each : candidates) {
            String name = each instanceof Constructor ? "new" : each.getName();
            if (form.startsWith(name) && form.equals(name + parametersOf(each))) {
                return each;
            }
        }
        return null;
    }

    private static String parametersOf(Executable executable) {
        StringJoiner names = new StringJoiner(",", "(", ")");
        for (Class<?> parameter : executable.getParameterTypes()) {
            names.add(parameter.getSimpleName());
        }
        return names.toString();
    }

    private static Field field(Class<?> type, String name) {
        try {
            return type.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            return type.getSuperclass() == null ? null : field(type.getSuperclass(), name);
        }
    }

    /** The class of what a member gives. For a method that gives a list, that of the items. */
    static Class<?> resultOf(AccessibleObject member) {
        if (member instanceof Field) {
            return ((Field) member).getType();
        } else if (member instanceof Constructor) {
            return ((Constructor<?>) member).getDeclaringClass();
        }
        Method method = (Method) member;
        return method.getReturnType() == List.class
                ? (Class<?>) ((ParameterizedType) method.getGenericReturnType()).getActualTypeArguments()[0]
                : method.getReturnType();
    }

    /** Throws what the member throws. */
    static Object use(AccessibleObject member, Object target, Object... arguments) throws Exception {
        try {
            if (member instanceof Method) {
                return ((Method) member).invoke(target, arguments);
            }
            return member instanceof Field ? ((Field) member).get(target) : ((Constructor<?>) member).newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception ? (Exception) e.getCause() : e;
        }
    }
}
