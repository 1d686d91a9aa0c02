package tabletproof;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/** What a class has beside its methods. Supertypes, fields and annotations decide what an image keeps, for example. */
final class Declaration {
    private Declaration() {}

    static long digestOf(ClassNode type) {
        TreeSet<String> parts = new TreeSet<>(type.interfaces);
        parts.add(type.superName + textOf(type.visibleAnnotations));
        for (FieldNode field : type.fields) {
            parts.add(textOf(Arrays.asList(field.name, field.desc, field.access, field.value, field.visibleAnnotations)));
        }
        return Digests.checksum(Driver.bytes(Digests.unnumbered(parts.toString())));
    }

    private static String textOf(Object value) {
        if (value instanceof AnnotationNode) {
            AnnotationNode annotation = (AnnotationNode) value;
            return annotation.desc + textOf(annotation.values);
        } else if (value instanceof List<?>) {
            return ((List<?>) value).stream().map(Declaration::textOf).collect(Collectors.toList()).toString();
        }
        return Arrays.deepToString(new Object[] {value});
    }
}
