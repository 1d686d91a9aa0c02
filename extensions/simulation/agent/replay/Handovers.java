package tabletproof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes {@link Metadata} for another build, and reads what one has written. See replaying/handover.ts. */
final class Handovers {
    private Handovers() {}

    /** The first line names the order, and the rest is metadata. The answer is empty if no twin can do the work. */
    static String obey(String text) throws Exception {
        String[] parts = text.split("\n", 2);
        Scheduler.me().isUnwatched = true;
        try {
            return Twin.isPossible() ? obey(parts[0], parts[1]) : "";
        } catch (Isolation.Stuck e) {
            return "";
        }
    }

    private static String obey(String order, String metadata) throws Exception {
        switch (order) {
            case "write":
                return write();
            case "read":
                return Json.text(Map.of("journal", replay(new Metadata(metadata)), "image", load(new Metadata(metadata))));
            default:
                if (!Member.missing(Member.Use.TAKE_OVERS).isEmpty()) {
                    return "";
                }
                ReplayChecks.suspend();
                Journal.adopt(new Metadata(metadata), order.equals("image"));
                return "adopted";
        }
    }

    private static String write() throws Exception {
        Twin checkpoint = new Twin(true);
        replayOn(checkpoint, Entries.all());
        Twin.removeImages();
        try {
            checkpoint.clearExpiredJobs();
            checkpoint.saveImage();
        } catch (Exception e) {
            // That is a bug of this build alone, which ReplayChecks reports.
            return "";
        }
        return Metadata.text();
    }

    private static Map<String, Object> replay(Metadata metadata) throws Exception {
        Twin follower = new Twin(false);
        return reading(follower, replayOn(follower, metadata.entries));
    }

    /** Gives the failures that would end a frontend. It skips some on purpose, so that it can be downgraded. */
    private static List<Object> replayOn(Twin twin, List<Entries.Entry> entries) throws Exception {
        List<Object> failures = new ArrayList<>();
        for (Entries.Entry entry : entries) {
            try {
                twin.replay(entry, entry.writtenMs);
            } catch (Exception e) {
                if (!twin.skips(e)) {
                    failures.add(Findings.failure("follower", entry.operation(), entry.step, e));
                }
            }
        }
        return failures;
    }

    private static Map<String, Object> load(Metadata metadata) throws Exception {
        Twin started = new Twin(false);
        Twin.removeImages();
        metadata.writeImageTo(Twin.IMAGES);
        try {
            started.loadImage();
        } catch (Exception e) {
            return reading(started, List.of(Findings.failure("image", "loadImage", Entries.SETUP, e)));
        }
        return reading(started, List.of());
    }

    private static Map<String, Object> reading(Twin twin, List<Object> failures) throws Exception {
        return Map.of("failures", failures, "fields", ValueCounts.of(twin.copy(false, null)));
    }
}
