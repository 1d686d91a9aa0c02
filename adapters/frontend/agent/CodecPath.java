package tabletproof;

import java.io.File;
import java.io.IOException;
import java.util.Enumeration;
import java.util.StringJoiner;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The frontend compiles a codec for each of its protobuf messages at run time. The compiler would index all of its hundreds of
 * jars for that, which takes a fifth of a boot, and keep the index.
 */
final class CodecPath {
    /** The compiler prefers this to the class path of its JVM. */
    private static final String PROPERTY = "env.class.path";
    /** All that a codec can name, beside the JDK. */
    private static final String[] PACKAGES = {"com/starrocks/", "com/baidu/", "com/google/protobuf/"};

    private CodecPath() {}

    /** Hides the other jars from the compiler, unless the user has chosen its class path. */
    static void narrow() {
        StringJoiner needed = new StringJoiner(File.pathSeparator);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (mayBeNeeded(entry)) {
                needed.add(entry);
            }
        }
        System.getProperties().putIfAbsent(PROPERTY, needed.toString());
    }

    private static boolean mayBeNeeded(String path) {
        try (ZipFile jar = new ZipFile(path)) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                if (Frontend.startsWithAny(entries.nextElement().getName(), PACKAGES)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            // It is a folder, or the compiler will say what is wrong with it.
            return true;
        }
    }
}
