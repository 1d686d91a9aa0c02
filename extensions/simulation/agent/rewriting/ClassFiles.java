package tabletproof;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Reads class files, also those that are newer than the frontend's ASM. */
final class ClassFiles {
    /** The offset of the low byte of the major version. */
    private static final int VERSION = 7;

    private ClassFiles() {}

    /**
     * ASM refuses them by their version alone, although the format has stayed the same since Java 17. It checks that in
     * the constructor, and reads the array again later, so a rewritten class keeps its true version.
     */
    static ClassReader reader(byte[] original) {
        byte[] bytes = original.clone();
        bytes[VERSION] = Opcodes.V11;
        ClassReader reader = new ClassReader(bytes);
        bytes[VERSION] = original[VERSION];
        return reader;
    }

    static ClassNode parse(byte[] bytes) {
        ClassNode type = new ClassNode();
        reader(bytes).accept(type, 0);
        return type;
    }

    /** One on the class path, without loading it. */
    static ClassNode parse(String type) {
        return parse(read(type));
    }

    /** The file of a class on the class path. */
    static byte[] read(String type) {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(type + ".class")) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** This class if it declares the method or is not the frontend's, or else the first such superclass. */
    static String declarerOf(String type, String nameAndDescriptor) {
        if (!Hooks.isOwn(type)) {
            return type;
        }
        ClassNode parsed = parse(type);
        for (MethodNode method : parsed.methods) {
            if (nameAndDescriptor.equals(method.name + method.desc)) {
                return type;
            }
        }
        return declarerOf(parsed.superName, nameAndDescriptor);
    }
}
