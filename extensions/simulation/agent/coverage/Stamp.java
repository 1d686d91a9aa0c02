package tabletproof;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * The version, commit, time and machine that build.sh writes into the class Version. The compiler copies these constants
 * into each class that uses one, so two builds of the same source differ there.
 */
final class Stamp {
    private static final String VERSION = Hooks.OWN + "common/Version";

    /** Finds each constant as whole words, since the compiler also joins them with other texts. */
    private final Pattern constants;

    /** Reads it from the class path. */
    Stamp() {
        boolean isThere = ClassLoader.getSystemResource(VERSION + ".class") != null;
        List<FieldNode> fields = isThere ? ClassFiles.parse(VERSION).fields : List.of();
        constants = Pattern.compile(fields.stream()
                .filter(field -> field.value instanceof String)
                .map(field -> (String) field.value)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<!\\w)(?:", ")(?!\\w)")));
    }

    /** A class file as every build of its source has it. The compiler names Version in each class that it copies into. */
    byte[] removedFrom(byte[] file) {
        if (!new String(file, StandardCharsets.ISO_8859_1).contains(VERSION)) {
            return file;
        }
        ClassNode type = ClassFiles.parse(file);
        type.fields.forEach(field -> field.value = blanked(field.value));
        type.methods.forEach(method -> method.instructions.forEach(this::blank));
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    private void blank(AbstractInsnNode node) {
        if (node instanceof LdcInsnNode) {
            LdcInsnNode load = (LdcInsnNode) node;
            load.cst = blanked(load.cst);
        } else if (node instanceof InvokeDynamicInsnNode) {
            Arrays.asList(((InvokeDynamicInsnNode) node).bsmArgs).replaceAll(this::blanked);
        }
    }

    private Object blanked(Object constant) {
        return constant instanceof String ? constants.matcher((String) constant).replaceAll("") : constant;
    }
}
