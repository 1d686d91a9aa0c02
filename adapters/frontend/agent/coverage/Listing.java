package tabletproof;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Lists the frontend's code on the class path, loaded or not, for stepping/listing.ts. */
final class Listing {
    private static final String SUFFIX = ".class";

    /** By the name of the class. As for the JVM, the first on the class path counts. */
    private final Map<String, Long> checksums = new TreeMap<>();

    /** Null where only the names are wanted. */
    private final Stamp stamp;

    private Listing(Stamp stamp) {
        this.stamp = stamp;
    }

    private static Listing ofClassPath(Stamp stamp) throws IOException {
        Listing listing = new Listing(stamp);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            listing.addFolder(Path.of(entry));
            listing.addJar(new File(entry));
        }
        return listing;
    }

    static Iterable<String> types() throws IOException {
        return ofClassPath(null).checksums.keySet();
    }

    /** A row for each class. That of a subject is followed by rows for its methods and lines, in the order of the probes. */
    static String text() throws IOException {
        StringBuilder text = new StringBuilder();
        Listing listing = ofClassPath(new Stamp());
        for (Map.Entry<String, Long> type : listing.checksums.entrySet()) {
            if (Subjects.include(type.getKey())) {
                listing.appendSubject(text, type.getKey());
            } else if (type.getKey().startsWith(Hooks.OWN)) {
                appendRow(text, "other", type.getKey(), type.getValue());
            }
        }
        return text.toString();
    }

    private void addFolder(Path root) throws IOException {
        if (!Files.isDirectory(root.resolve(Hooks.OWN))) {
            return;
        }
        try (Stream<Path> files = Files.walk(root.resolve(Hooks.OWN))) {
            for (Path file : files.filter(Files::isRegularFile).collect(Collectors.toList())) {
                add(root.relativize(file).toString(), () -> Files.newInputStream(file));
            }
        }
    }

    private void addJar(File file) throws IOException {
        if (!file.isFile()) {
            return;
        }
        try (ZipFile jar = new ZipFile(file)) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                add(entry.getName(), () -> jar.getInputStream(entry));
            }
        } catch (ZipException e) {
            // The JVM skips such a file too.
        }
    }

    private void add(String path, Opener opener) throws IOException {
        if (Hooks.isOwn(path) && path.endsWith(SUFFIX)) {
            String type = path.substring(0, path.length() - SUFFIX.length());
            checksums.putIfAbsent(type, stamp == null ? 0 : checksumOf(opener));
        }
    }

    private long checksumOf(Opener opener) throws IOException {
        try (InputStream file = opener.open()) {
            return Digests.checksum(stamp.removedFrom(file.readAllBytes()));
        }
    }

    private interface Opener {
        InputStream open() throws IOException;
    }

    private void appendSubject(StringBuilder text, String type) {
        appendRow(text, "class", type);
        ClassNode parsed = ClassFiles.parse(stamp.removedFrom(ClassFiles.read(type)));
        appendRow(text, "method", Digests.unnumbered(type) + ".<declaration>", Declaration.digestOf(parsed));
        Points points = new Points();
        for (MethodNode method : parsed.methods) {
            Digests digests = new Digests(method);
            appendRow(text, "method", Digests.unnumbered(type + "." + method.name), digests.ofMethod());
            for (SourceLine line : digests.lines) {
                appendRow(text, "line", line.number, line.probes(), digests.ofLine(line), digests.targetsOf(line),
                        points.nameOf(Frames.nameOf(type, method.name), line));
            }
        }
    }

    private static void appendRow(StringBuilder text, String kind, Object... cells) {
        text.append(kind);
        for (Object cell : cells) {
            text.append('\t').append(cell);
        }
        text.append('\n');
    }
}
