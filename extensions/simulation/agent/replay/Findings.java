package tabletproof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@link ReplayChecks} has found since the kit last asked, for replaying/report.ts. */
final class Findings {
    private static final int MOST_FRAMES = 30;

    final List<Object> checked = new ArrayList<>();
    final List<Object> differences = new ArrayList<>();
    private final List<Object> failures = new ArrayList<>();

    /** Gives them as JSON, and forgets them. */
    String take() {
        String report = Json.text(Map.of("checked", checked, "differences", differences, "failures", failures));
        List.of(checked, differences, failures).forEach(List::clear);
        return report;
    }

    void addFailure(String check, String doing, int step, Throwable thrown) {
        failures.add(failure(check, doing, step, thrown));
    }

    static Map<String, Object> failure(String check, String doing, int step, Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        List<String> frames = Stream.of(cause.getStackTrace()).map(String::valueOf)
                .takeWhile(frame -> !frame.contains("tabletproof.Reflection")).filter(frame -> !frame.contains(".reflect."))
                .limit(MOST_FRAMES).collect(Collectors.toList());
        return Map.of("check", check, "doing", doing, "step", step, "type", cause.getClass().getSimpleName(),
                "message", String.valueOf(cause.getMessage()), "frames", frames);
    }
}
