package tabletproof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs SHOW statements without the protocol, the audit and the check of privileges, in the kit's own session. */
final class Views {
    /** As in stepping/views.ts. */
    private static final char ANSWER_END = '\u001d';
    private static final char ROW_START = '\u001e';
    private static final char CELL_START = '\u001f';
    private static final String NULL = "\\N";
    private static final String UNCHANGED = "=";
    private static final String FAILED = "!";
    /** On average, at most. */
    private static final int CELL_LENGTH = 16;
    private static final String PROC = "SHOW PROC '";

    private static final Map<String, String> SHOWN = new HashMap<>();
    private static final Map<String, Object> PARSED = new HashMap<>();
    private static Object session;

    private Views() {}

    static void noteSession() {
        try {
            session = session != null ? session : Member.SESSION.call();
        } catch (Exception e) {
            // The kit is told of that at the start, and reads by SQL.
            session = null;
        }
    }

    static Object session() {
        return session;
    }

    static void forget() {
        SHOWN.clear();
        PARSED.clear();
        ShownTimes.forget();
    }

    static String show(String[] statements) throws Exception {
        Member.ENTER_SESSION.of(session);
        try {
            ShownTimes.begin();
            return answersTo(statements);
        } finally {
            ShownTimes.end();
        }
    }

    private static String answersTo(String[] statements) throws ReflectiveOperationException {
        StringBuilder answers = new StringBuilder();
        for (String sql : statements) {
            String answer = answerTo(sql);
            String former = SHOWN.put(sql, answer);
            boolean isSame = answer.equals(former);
            if (former != null && !isSame && sql.startsWith("SHOW PARTITIONS") && rowCount(former) != rowCount(answer)) {
                // A load may have added a partition, which a statement that has run in 3.5 would leave out.
                PARSED.keySet().removeIf(each -> each.startsWith("ADMIN SHOW"));
            }
            answers.append(isSame ? UNCHANGED : answer).append(ANSWER_END);
        }
        return answers.toString();
    }

    private static int rowCount(String answer) {
        return answer.split(String.valueOf(ROW_START)).length;
    }

    private static String answerTo(String sql) throws ReflectiveOperationException {
        try {
            return sql.startsWith(PROC) ? proc(sql.substring(PROC.length(), sql.length() - 1)) : textOf(execute(sql));
        } catch (ReflectiveOperationException e) {
            throw e;
        } catch (Exception e) {
            // Its table may be gone. In 3.5 a statement that has run keeps the partitions of that table.
            PARSED.remove(sql);
            return FAILED + e.getMessage();
        }
    }

    /** The statement would compute the result twice, once for the names of its columns. */
    private static String proc(String path) throws Exception {
        Object result = Member.FETCH_PROC.of(Member.OPEN_PROC.of(Member.PROC_SERVICE.call(), path));
        return textOf((List<?>) Member.PROC_NAMES.of(result), (List<?>) Member.PROC_ROWS.of(result));
    }

    private static Object execute(String sql) throws Exception {
        if (!PARSED.containsKey(sql)) {
            PARSED.put(sql, ((List<?>) Member.PARSE.call(sql, Member.VARIABLES.of(session))).get(0));
        }
        Member.ANALYZE.call(PARSED.get(sql), session);
        return Member.SHOW.call(PARSED.get(sql), session);
    }

    private static String textOf(Object result) throws Exception {
        List<Object> names = new ArrayList<>();
        for (Object column : (List<?>) Member.SHOWN_COLUMNS.of(Member.SHOWN_HEAD.of(result))) {
            names.add(Member.COLUMN_NAME.of(column));
        }
        return textOf(names, (List<?>) Member.SHOWN_ROWS.of(result));
    }

    private static String textOf(List<?> names, List<?> rows) {
        StringBuilder text = new StringBuilder(CELL_LENGTH * names.size() * (rows.size() + 1));
        appendRow(text, names);
        for (Object row : rows) {
            appendRow(text, (List<?>) row);
        }
        return text.toString();
    }

    private static void appendRow(StringBuilder text, List<?> cells) {
        text.append(ROW_START);
        for (Object cell : cells) {
            text.append(CELL_START).append(cell == null ? NULL : cell instanceof String ? (String) cell : cell.toString());
        }
    }
}
