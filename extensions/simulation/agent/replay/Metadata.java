package tabletproof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The journal of a cluster and an image of it, which the kit carries from one build to another as a text. */
final class Metadata {
    final List<Entries.Entry> entries = new ArrayList<>();
    /** So many of the entries were written before the scenario. */
    final int inBaseline;
    /** By their paths within the folder of images. */
    private final Map<String, byte[]> files = new TreeMap<>();

    Metadata(String text) {
        String[] sections = text.split("\n--\n", -1);
        inBaseline = Integer.parseInt(sections[0]);
        sections[1].lines().map(Entries::parse).forEach(entries::add);
        sections[2].lines().map(line -> line.split(" ", -1))
                .forEach(cells -> files.put(cells[0], Base64.getDecoder().decode(cells[1])));
    }

    /** This build's journal, with the image that a twin has just saved. */
    static String text() throws IOException {
        StringBuilder image = new StringBuilder();
        try (Stream<Path> paths = Files.walk(Twin.IMAGES)) {
            for (Path file : paths.filter(Files::isRegularFile).toArray(Path[]::new)) {
                String content = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
                image.append(Twin.IMAGES.relativize(file) + " " + content + "\n");
            }
        }
        return String.join("\n--\n", String.valueOf(Entries.inBaseline()), Entries.text(), image);
    }

    void writeImageTo(Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey()).normalize();
            if (!path.startsWith(folder.normalize())) {
                throw new IOException("a file of the image lies outside its folder: " + file.getKey());
            }
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }
}
