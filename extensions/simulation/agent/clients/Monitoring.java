package tabletproof;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Reads what monitoring tools read, so that its code runs and takes its locks. */
final class Monitoring {
    /** The entries of a folder that have ids run the same code, so only the last few are opened. */
    private static final int MOST_IDS = 3;
    /** A row of sums leads nowhere. */
    private static final String ENTRY = "(?!Total)\\w+";

    private Monitoring() {}

    /**
     * The first line names the group. For the services, each further one has a database and a table.
     * Gives a line for each view that has answered.
     */
    static String read(String[] lines) throws Exception {
        Requests requests = new Requests();
        if (lines[0].equals("services")) {
            Services.callAll(List.of(lines).subList(1, lines.length), requests);
        } else if (lines[0].equals("proc")) {
            walk("/", requests);
        } else {
            requests.start("monitor", "/metrics", () -> !metrics().isEmpty());
        }
        return String.join("\n", requests.answered());
    }

    private static void walk(String path, Requests requests) {
        requests.start("monitor", path, () -> {
            entriesOf(path).forEach(entry -> walk(path.replaceFirst("/?$", "/") + entry, requests));
            return true;
        });
    }

    /** As on the frontend's page `/system`, the first cell of each row of a folder leads on. */
    private static List<String> entriesOf(String path) throws Exception {
        Member.ENTER_SESSION.of(Views.session());
        Object node = Member.OPEN_PROC.of(Member.PROC_SERVICE.call(), path);
        List<?> rows = (List<?>) Member.PROC_ROWS.of(Member.FETCH_PROC.of(node));
        // Below it are the databases of external catalogs, for which the frontend would ask their metastores.
        if (!Member.PROC_FOLDER.owner().isInstance(node) || path.equals("/catalog")) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        rows.stream().map(row -> String.valueOf(((List<?>) row).get(0))).filter(cell -> cell.matches(ENTRY)).distinct()
                .forEach(cell -> (cell.matches("\\d+") ? ids : names).add(cell));
        ids.sort(Comparator.comparing(String::length).thenComparing(String::compareTo));
        return ids.isEmpty() ? names : ids.subList(Math.max(0, ids.size() - MOST_IDS), ids.size());
    }

    /** With every option of the page on. Releases differ in how many there are. */
    private static String metrics() throws Exception {
        Constructor<?> options = Member.METRIC_OPTIONS.owner().getDeclaredConstructors()[0];
        Object[] flags = new Object[options.getParameterCount()];
        Arrays.fill(flags, true);
        options.setAccessible(true);
        return (String) Member.METRICS.call(Member.NEW_METRIC_VISITOR.call("starrocks_fe"), options.newInstance(flags));
    }
}
