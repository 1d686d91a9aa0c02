package tabletproof;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** A jar of the classes that one JVM has loaded and rewritten, for later JVMs in the same home. */
final class ClassCache {
    private static final String JAR = System.getProperty("tabletproof.classCache");
    private static final Map<String, byte[]> RECORDED = new ConcurrentHashMap<>();
    private static final Set<String> CACHED = new HashSet<>();

    private static volatile boolean isRecording;

    private ClassCache() {}

    static void open() throws IOException {
        isRecording = JAR != null && !new File(JAR).exists();
        if (JAR != null && !isRecording) {
            try (ZipFile jar = new ZipFile(JAR)) {
                jar.stream().forEach(entry -> CACHED.add(entry.getName()));
            }
        }
    }

    static boolean hasRewritten(ClassLoader loader, String type) {
        return CACHED.contains(type + ".class") && loader == ClassLoader.getSystemClassLoader() && !registers(type);
    }

    /** Rewriting such a class reserves its probes or marks its hooks as installed, so each JVM must do that itself. */
    private static boolean registers(String type) {
        return Subjects.include(type) || Hooks.hasHook(type);
    }

    static void record(ClassLoader loader, String type, ProtectionDomain domain, byte[] original, byte[] rewritten) {
        if (isRecording && loader == ClassLoader.getSystemClassLoader() && mayLeaveItsJar(loader, type, domain)) {
            RECORDED.put(type + ".class", rewritten == null || registers(type) ? original : rewritten);
        }
    }

    /** Java refuses a signed or sealed package whose classes come from two jars. */
    private static boolean mayLeaveItsJar(ClassLoader loader, String type, ProtectionDomain domain) {
        Package own = loader.getDefinedPackage(type.substring(0, Math.max(0, type.lastIndexOf('/'))).replace('/', '.'));
        boolean isUnsigned = domain != null && domain.getCodeSource() != null
                && domain.getCodeSource().getCodeSigners() == null;
        return isUnsigned && own != null && !own.isSealed();
    }

    /** Writes the jar, and a file of options that puts it first on the class path. */
    static void save() throws IOException {
        if (!isRecording) {
            return;
        }
        isRecording = false;
        // Whoever generates a class will define it again.
        RECORDED.keySet().removeIf(file -> ClassLoader.getSystemResource(file) == null);
        Path partial = Path.of(JAR + ".partial");
        try (ZipOutputStream jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(partial)))) {
            for (Map.Entry<String, byte[]> file : RECORDED.entrySet()) {
                jar.putNextEntry(uncompressed(file.getKey(), file.getValue()));
                jar.write(file.getValue());
            }
        }
        String classPath = JAR + File.pathSeparator + System.getProperty("java.class.path");
        Files.writeString(Path.of(JAR + ".options"), "-cp \"" + classPath + "\"");
        Files.move(partial, Path.of(JAR));
    }

    private static ZipEntry uncompressed(String name, byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(bytes.length);
        entry.setCrc(checksum.getValue());
        return entry;
    }
}
