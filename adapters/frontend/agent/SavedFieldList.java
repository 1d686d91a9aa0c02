package tabletproof;

import java.io.IOException;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** A program for tools/savedFields.ts. */
final class SavedFieldList {
    private SavedFieldList() {}

    /** Prints the saved fields of the frontend's classes in these jars, which must be on the class path too. */
    public static void main(String[] jars) throws IOException, ClassNotFoundException {
        for (String path : jars) {
            try (ZipFile jar = new ZipFile(path)) {
                for (ZipEntry entry : Collections.list(jar.entries())) {
                    print(entry.getName());
                }
            }
        }
    }

    private static void print(String file) throws ClassNotFoundException {
        try {
            if (file.startsWith(Hooks.OWN) && file.endsWith(".class") && !file.contains("/thrift/")) {
                Class<?> type = Frontend.type(file.substring(0, file.lastIndexOf('.')).replace('/', '.'));
                Persistence.slotsIn(type).stream().filter(slot -> slot.isSaved)
                        .forEach(slot -> System.out.println(slot.name));
            }
        } catch (LinkageError e) {
            // A connector may need an optional library.
        }
    }
}
