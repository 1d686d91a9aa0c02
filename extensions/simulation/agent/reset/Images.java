package tabletproof;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files in the frontend's folder of images at one moment. */
public final class Images {
    private final Map<Path, byte[]> contents = new HashMap<>();

    Images() throws IOException {
        for (Path file : files()) {
            contents.put(file, Files.readAllBytes(file));
        }
    }

    void restore() throws IOException {
        for (Path file : files()) {
            Files.delete(file);
        }
        for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    /** Has the frontend load the latest. In 3.4 it must be told the folder. */
    static void load(Object state) throws Exception {
        Object[] arguments = {folder().toString()};
        Member.LOAD_IMAGE.of(state, Arrays.copyOf(arguments, Member.LOAD_IMAGE.parameterCount()));
    }

    /** For Hadoop, which would upload them in the order of this machine's file system. */
    public static File[] listInOrder(File folder) {
        File[] files = folder.listFiles();
        if (files != null) {
            Arrays.sort(files);
        }
        return files;
    }

    static Path folder() {
        return Path.of(System.getenv("STARROCKS_HOME"), "meta/image");
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder())) {
            return all.filter(Files::isRegularFile).collect(Collectors.toList());
        }
    }
}
