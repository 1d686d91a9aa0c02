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
    private static final Map<String, Opener> FILES = new TreeMap<>();

    private Listing() {}

    static Iterable<String> types() throws IOException {
        if (FILES.isEmpty()) {
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
                addFolder(Path.of(entry));
                addJar(new File(entry));
            }
        }
        return FILES.keySet();
    }

    /** A row for each class. That of a subject is followed by rows for its methods and lines, in the order of the probes. */
    static String text() throws IOException {
        StringBuilder text = new StringBuilder();
        Stamp stamp = new Stamp();
        for (String type : types()) {
            if (Subjects.include(type)) {
                appendSubject(text, type, ClassFiles.parse(stamp.removedFrom(read(type))));
            } else if (type.startsWith(Hooks.OWN)) {
                appendRow(text, "other", type, Digests.checksum(stamp.removedFrom(read(type))));
            }
        }
        return text.toString();
    }

    /** The rows of classes that get probes later. */
    static String rowsOf(Iterable<String> types) throws IOException {
        StringBuilder text = new StringBuilder();
        Stamp stamp = new Stamp();
        for (String type : types) {
            appendSubject(text, type, ClassFiles.parse(stamp.removedFrom(read(type))));
        }
        return text.toString();
    }

    private static void addFolder(Path root) throws IOException {
        if (!Files.isDirectory(root.resolve(Hooks.OWN))) {
            return;
        }
        try (Stream<Path> files = Files.walk(root.resolve(Hooks.OWN))) {
            for (Path file : files.filter(Files::isRegularFile).collect(Collectors.toList())) {
                add(root.relativize(file).toString(), () -> Files.newInputStream(file));
            }
        }
    }

    /** The jar stays open. Under its canonical name it shares its index and descriptor with the class loader. */
    private static void addJar(File file) throws IOException {
        if (!file.isFile()) {
            return;
        }
        try {
            ZipFile jar = new ZipFile(file.getCanonicalFile());
            for (ZipEntry entry : Collections.list(jar.entries())) {
                add(entry.getName(), () -> jar.getInputStream(entry));
            }
        } catch (ZipException e) {
            // The JVM skips such a file too.
        }
    }

    private static void add(String path, Opener opener) {
        if (Hooks.isOwn(path) && path.endsWith(SUFFIX)) {
            FILES.putIfAbsent(path.substring(0, path.length() - SUFFIX.length()), opener);
        }
    }

    static byte[] read(String type) throws IOException {
        try (InputStream file = FILES.get(type).open()) {
            return file.readAllBytes();
        }
    }

    private interface Opener {
        InputStream open() throws IOException;
    }

    private static void appendSubject(StringBuilder text, String type, ClassNode parsed) {
        appendRow(text, "class", type);
        appendRow(text, "method", Digests.unnumbered(type) + ".<declaration>", Declaration.digestOf(parsed));
        Points points = new Points();
        for (MethodNode method : parsed.methods) {
            Digests digests = new Digests(method);
            appendRow(text, "method", Digests.unnumbered(type + "." + method.name), digests.ofMethod());
            for (SourceLine line : digests.lines) {
                appendRow(text, "line", line.number, line.probes(), digests.ofLine(line), digests.targetsOf(line),
                        points.nameOf(Frames.nameOf(type, method.name), line), line.lookUps().size());
            }
        }
    }

    static void appendRow(StringBuilder text, String kind, Object... cells) {
        text.append(kind);
        for (Object cell : cells) {
            text.append('\t').append(cell);
        }
        text.append('\n');
    }
}
