package tabletproof;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Reads class files that are newer than the frontend's ASM. */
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
}
