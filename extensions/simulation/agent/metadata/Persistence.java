package tabletproof;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Reads from a build's bytecode which fields its images hold. So a new cache or counter needs no entry in any list. */
final class Persistence {
    private static final String STATE = Hooks.OWN + "server/GlobalStateMgr";
    private static final String BEFORE_SAVING = "gsonPreProcess";
    private static final Set<String> ANNOTATIONS = Set.of("SerializedName", "VarAttr");
    /** The fields of values that hand-written code saves. */
    private static final Pattern VALUES = Pattern.compile(".*\\.((ColumnId|DateLiteral|Range|Cut|BlackListSql)\\.\\w+"
            + "|TUniqueId\\.(hi|lo)|PartitionKey\\.keys|\\w+Literal\\.value|\\w+IdGenerator\\.batchEndId)");
    /** Methods that get the image, and getters of collections or parts. Other calls lead through the whole frontend. */
    private static final Pattern SAVING = Pattern.compile("(save|gsonPre|lambda\\$save).*|.*(Writer|DataOutput\\w*);.*\\).*"
            + "|get\\w+\\(\\)L.*|\\w+\\(Ljava/util/List;\\)V");

    private static Persistence ofImage;

    private final Set<String> read = new HashSet<>();
    private final Set<String> written = new HashSet<>();
    private final Set<String> visited = new HashSet<>();
    private final Map<String, ClassNode> classes = new HashMap<>();
    /** Calls are followed into the classes whose names begin so. */
    private final String scope;

    private Persistence(String type, String method, String scope) {
        this.scope = scope;
        visit(type, method, "()V");
        classes.clear();
    }

    /** The fields that a class declares. Those are saved that are annotated so, or read while an image is written. */
    static List<Shape.Slot> slotsIn(Class<?> type) {
        ofImage = ofImage != null ? ofImage : new Persistence(STATE, "saveImage", Hooks.OWN);
        String name = type.getName().replace('.', '/');
        Persistence preparation = new Persistence(name, BEFORE_SAVING, name);
        List<Shape.Slot> slots = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            String key = name + "." + field.getName();
            boolean isRead = ofImage.read.contains(key) || preparation.read.contains(key);
            // A number may be read only to be logged.
            isRead &= !field.getType().isPrimitive() && !Number.class.isAssignableFrom(field.getType());
            // What is filled in just before saving is stale at any other time.
            if (isReadable(field) && !preparation.written.contains(key)) {
                slots.add(new Shape.Slot(field, isRead || isDeclaredSaved(field)));
            }
        }
        return slots;
    }

    private static boolean isReadable(Field field) {
        return !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible();
    }

    private static boolean isDeclaredSaved(Field field) {
        for (Annotation annotation : field.getAnnotations()) {
            if (ANNOTATIONS.contains(annotation.annotationType().getSimpleName())) {
                return true;
            }
        }
        return VALUES.matcher(field.getDeclaringClass().getName() + "." + field.getName()).matches();
    }

    private void visit(String type, String name, String descriptor) {
        if (!type.startsWith(scope) || !isPartOfSaving(name + descriptor) || !visited.add(type + "." + name + descriptor)) {
            return;
        }
        for (MethodNode method : parsed(type).methods) {
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                method.instructions.forEach(this::visit);
                return;
            }
        }
        visit(parsed(type).superName, name, descriptor);
    }

    private void visit(AbstractInsnNode instruction) {
        if (instruction.getOpcode() == Opcodes.GETFIELD || instruction.getOpcode() == Opcodes.PUTFIELD) {
            FieldInsnNode field = (FieldInsnNode) instruction;
            (field.getOpcode() == Opcodes.GETFIELD ? read : written).add(declared(field.owner, field.name));
        } else if (instruction instanceof MethodInsnNode) {
            MethodInsnNode call = (MethodInsnNode) instruction;
            visit(call.owner, call.name, call.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode) {
            for (Object argument : ((InvokeDynamicInsnNode) instruction).bsmArgs) {
                if (argument instanceof Handle) {
                    visit(((Handle) argument).getOwner(), ((Handle) argument).getName(), ((Handle) argument).getDesc());
                }
            }
        }
    }

    private static boolean isPartOfSaving(String method) {
        return SAVING.matcher(method).matches();
    }

    private String declared(String type, String name) {
        boolean isHere = !type.startsWith(scope) || parsed(type).fields.stream().anyMatch(field -> field.name.equals(name));
        return isHere ? type + "." + name : declared(parsed(type).superName, name);
    }

    private ClassNode parsed(String type) {
        return classes.computeIfAbsent(type, ClassFiles::parse);
    }
}
