package tabletproof;

import java.util.List;
import java.util.Map;

/** Writes maps, lists, texts, numbers and booleans as JSON. A member that is null is left out. */
final class Json {
    private final StringBuilder out = new StringBuilder();

    private Json() {}

    static String text(Object value) {
        Json json = new Json();
        json.write(value);
        return json.out.toString();
    }

    private void write(Object value) {
        if (value instanceof Map) {
            out.append('{');
            ((Map<?, ?>) value).forEach(this::writeMember);
            out.append('}');
        } else if (value instanceof List) {
            out.append('[');
            ((List<?>) value).forEach(this::writeNext);
            out.append(']');
        } else if (value instanceof String) {
            writeText((String) value);
        } else {
            out.append(value);
        }
    }

    private void writeMember(Object key, Object value) {
        if (value != null) {
            writeNext(key);
            out.append(':');
            write(value);
        }
    }

    private void writeNext(Object value) {
        char last = out.charAt(out.length() - 1);
        out.append(last == '{' || last == '[' ? "" : ",");
        write(value);
    }

    private void writeText(String text) {
        out.append('"');
        for (char each : text.toCharArray()) {
            if (each < ' ' || each == '"' || each == '\\') {
                out.append(String.format("\\u%04x", (int) each));
            } else {
                out.append(each);
            }
        }
        out.append('"');
    }
}
