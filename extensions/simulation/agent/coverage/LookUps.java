package tabletproof;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Recognises the calls that look something up. A line with such a call runs without any branch when there is nothing
 * to find, so the call gets a probe of its own, which is hit only once it has found something.
 */
final class LookUps implements Opcodes {
    private static final Pattern CONTAINER = Pattern.compile(
            "(java/util|com/google/common/collect)/.*(List|Set|Map|map|Collection|Queue|Deque|Table|Optional)");
    private static final Set<String> OF_AN_ELEMENT = Set.of("get", "remove", "poll", "peek");
    private static final Set<String> OF_MEMBERSHIP =
            Set.of("contains", "containsKey", "remove", "removeIf", "removeAll");

    private LookUps() {}

    static boolean include(AbstractInsnNode node) {
        if (!(node instanceof MethodInsnNode)) {
            return false;
        }
        MethodInsnNode call = (MethodInsnNode) node;
        Type result = Type.getReturnType(call.desc);
        if (result.getSort() == Type.OBJECT && isContainer(result.getInternalName())) {
            // The static methods of libraries make new containers, which are meant to be empty.
            return call.getOpcode() != INVOKESTATIC || Hooks.isOwn(call.owner);
        }
        if (!isContainer(call.owner)) {
            return false;
        }
        if (result.getSort() == Type.BOOLEAN) {
            return OF_MEMBERSHIP.contains(call.name);
        }
        return walksItsReceiver(call) || result.getSort() == Type.OBJECT && OF_AN_ELEMENT.contains(call.name);
    }

    static boolean isContainer(String type) {
        return CONTAINER.matcher(type).matches();
    }

    /** The loop of such a call is inside the library, so what counts is whether the container has any element. */
    static boolean walksItsReceiver(MethodInsnNode call) {
        boolean isStream = call.name.equals("stream") && call.desc.startsWith("()");
        return call.getOpcode() != INVOKESTATIC && isContainer(call.owner) && (isStream || call.name.equals("forEach"));
    }

    /** Only the JDK's containers are asked for their size. Any other could run code of the frontend to answer. */
    static boolean isSomething(Object value) {
        if (value == null || Optional.empty().equals(value)) {
            return false;
        }
        String type = value.getClass().getName();
        if (!type.startsWith("java.util.") && !type.contains("Immutable")) {
            return true;
        }
        try {
            if (value instanceof Map) {
                return !((Map<?, ?>) value).isEmpty();
            }
            return !(value instanceof Collection && ((Collection<?>) value).isEmpty());
        } catch (RuntimeException outdatedView) {
            return false;
        }
    }
}
