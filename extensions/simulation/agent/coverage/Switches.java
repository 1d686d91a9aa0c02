package tabletproof;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the booleans and numbers of the configuration that the {@link Subjects} read, and that a statement can set. */
final class Switches {
    static final String CONFIG = Hooks.OWN + "common/Config";

    private Switches() {}

    /** A row for each reading: the item, its value, and the method. */
    static String text() throws IOException, ReflectiveOperationException {
        StringBuilder rows = new StringBuilder();
        for (String type : Listing.types()) {
            if (Subjects.include(type)) {
                for (MethodNode method : ClassFiles.parse(type).methods) {
                    addRows(rows, Digests.unnumbered(type + "." + method.name), method);
                }
            }
        }
        return rows.toString();
    }

    private static void addRows(StringBuilder rows, String name, MethodNode code) throws ReflectiveOperationException {
        for (AbstractInsnNode each : code.instructions) {
            if (each.getOpcode() == Opcodes.GETSTATIC && ((FieldInsnNode) each).owner.equals(CONFIG)) {
                Field item = settableItem(((FieldInsnNode) each).name);
                if (item != null) {
                    rows.append(String.join("\t", item.getName(), item.get(null).toString(), name)).append('\n');
                }
            }
        }
    }

    /** Null unless it is a boolean or number that a statement can set. An incremental build may read a deleted item. */
    static Field settableItem(String name) throws ReflectiveOperationException {
        try {
            Field item = Frontend.type(CONFIG.replace('/', '.')).getField(name);
            return item.getType().isPrimitive() && isMutable(item) ? item : null;
        } catch (NoSuchFieldException deleted) {
            return null;
        }
    }

    private static boolean isMutable(Field item) throws ReflectiveOperationException {
        for (Annotation each : item.getAnnotations()) {
            if (each.annotationType().getSimpleName().equals("ConfField")) {
                return (Boolean) each.annotationType().getMethod("mutable").invoke(each);
            }
        }
        return false;
    }
}
