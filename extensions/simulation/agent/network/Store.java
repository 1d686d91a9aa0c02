package tabletproof;

import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Array;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/** A file system of Hadoop on the kit's object store. sharedData/stepped/fileService.ts describes the requests. */
public final class Store {
    static final String HOST = "store";
    private static final byte MISSING = 1;
    private static final byte DENIED = 2;
    private static final byte EXISTS = 3;
    private static final byte TIMED_OUT = 4;
    private static final Map<Object, Access> ACCESS = new WeakHashMap<>();

    private static final class Access {
        final URI bucket;
        final String login;

        Access(URI bucket, String login) {
            this.bucket = bucket;
            this.login = login;
        }
    }

    private Store() {}

    /** Hadoop would parse the defaults of its real clients for each upload. */
    public static Object skipDefaults() {
        return Hooks.SKIP;
    }

    /** Notes the bucket, and how the frontend would reach it. */
    public static void initialize(Object self, URI uri, Object configuration) throws Exception {
        StringBuilder login = new StringBuilder();
        for (String name : List.of("endpoint", "access.key", "secret.key")) {
            login.append('\t').append(Member.SETTING.of(configuration, "fs.s3a." + name));
        }
        ACCESS.put(self, new Access(uri.resolve("/"), login.toString()));
    }

    /** The bucket. */
    public static URI getUri(Object self) {
        return ACCESS.get(self).bucket;
    }

    /** Its root. */
    public static Object getWorkingDirectory(Object self) throws Exception {
        return pathOf(getUri(self).toString());
    }

    /** Of a file or a folder. */
    public static Object getFileStatus(Object self, Object path) throws Exception {
        return Array.get(statusesIn(self, ask(head(self, "stat", path))), 0);
    }

    /** Of what is in a folder. */
    public static Object listStatus(Object self, Object path) throws Exception {
        return statusesIn(self, ask(head(self, "list", path)));
    }

    /** The stream must have interfaces of Hadoop, so it is that of a local copy. */
    public static Object open(Object self, Object path) throws Exception {
        byte[] content = ask(head(self, "get", path));
        Path copy = Files.write(Files.createTempFile("object", null), content);
        Object local = Member.LOCAL_FILES.call(Member.CONFIGURATION.of(self));
        Object stream = Member.OPEN_FILE.of(local, pathOf(copy.toString()));
        Files.delete(copy);
        return stream;
    }

    /** It is refused at once if something is in the way. The object is stored when the stream is first closed. */
    public static Object create(Object self, Object path, Object permission, boolean overwrites) throws Exception {
        ask(head(self, overwrites ? "overwrite" : "create", path));
        String head = head(self, "put", path);
        OutputStream content = new ByteArrayOutputStream() {
            private boolean isClosed;

            @Override
            public void close() throws IOException {
                if (!isClosed) {
                    isClosed = true;
                    ask(head, toByteArray());
                }
            }
        };
        return Member.NEW_OUTPUT.call(content, null);
    }

    /** Makes a folder. */
    public static boolean mkdirs(Object self, Object path) throws Exception {
        return succeeds(head(self, "mkdirs", path));
    }

    /** False if nothing is there. */
    public static boolean delete(Object self, Object path, boolean isRecursive) throws Exception {
        return succeeds(head(self, isRecursive ? "deleteAll" : "delete", path));
    }

    /** No known frontend renames. The kit learns of one that does, and then accuses it of nothing. */
    public static boolean rename(Object self, Object path) throws Exception {
        return succeeds(head(self, "rename", path));
    }

    private static boolean succeeds(String head) throws IOException {
        try {
            ask(head);
            return true;
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    private static String head(Object self, String operation, Object path) throws Exception {
        String key = ((URI) Member.PATH_URI.of(path)).getPath().replaceAll("^/|/$", "");
        return String.join("\t", operation, key, getUri(self).getAuthority()) + ACCESS.get(self).login;
    }

    private static byte[] ask(String head, byte... body) throws IOException {
        byte[] reply = Network.call(HOST, 1, Network.headed(head, body));
        String key = head.split("\t")[1];
        switch (reply[0]) {
            case MISSING:
                throw new FileNotFoundException(key);
            case DENIED:
                throw new AccessDeniedException(key);
            case EXISTS:
                throw alreadyExists(key);
            case TIMED_OUT:
                // The timeouts of S3A are of this class, which a frontend can take for an interrupt.
                throw new SocketTimeoutException(key);
            default:
                return Arrays.copyOfRange(reply, 1, reply.length);
        }
    }

    private static IOException alreadyExists(String key) {
        try {
            return (IOException) Member.NEW_ALREADY_EXISTS.call(key);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object statusesIn(Object self, byte[] reply) throws Exception {
        List<String> lines = new String(reply, StandardCharsets.UTF_8).lines().collect(Collectors.toList());
        Object statuses = Array.newInstance(Member.NEW_STATUS.owner(), lines.size());
        for (int i = 0; i < lines.size(); i++) {
            String[] cells = lines.get(i).split("\t");
            Array.set(statuses, i, statusOf(getUri(self) + cells[0], Long.parseLong(cells[1])));
        }
        return statuses;
    }

    private static Object statusOf(String path, long bytes) throws Exception {
        return Member.NEW_STATUS.call(bytes, path.endsWith("/"), 1, bytes, 0L, pathOf(path));
    }

    private static Object pathOf(String text) throws Exception {
        return Member.NEW_PATH.call(text);
    }
}
