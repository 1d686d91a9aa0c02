package tabletproof;

import java.util.List;

/** A twin that works as the checkpoint thread. It keeps step with the follower, so both see the same configuration. */
final class Checkpoint {
    private final Twin twin = new Twin(true);
    private final Findings findings;
    private int replayed;
    private boolean hasFailed;

    Checkpoint(Findings findings) throws Exception {
        this.findings = findings;
    }

    /** Replays the new entries. A failure that the follower has had too is not told again. */
    void catchUp(List<Entries.Entry> failedOnFollower) {
        while (!hasFailed && replayed < Entries.all().size()) {
            Entries.Entry entry = Entries.all().get(replayed++);
            try {
                twin.replay(entry, entry.writtenMs);
            } catch (Exception e) {
                hasFailed = !failedOnFollower.contains(entry);
                if (hasFailed) {
                    findings.addFailure("image", entry.operation(), entry.step, e);
                }
            }
        }
    }

    /** Saves an image, and gives a new twin that has loaded it. Null after an exception. */
    Twin startFromImage(int step) throws Exception {
        if (hasFailed) {
            return null;
        }
        Twin started = new Twin(false);
        Twin.removeImages();
        String doing = "saveImage";
        try {
            twin.clearExpiredJobs();
            twin.saveImage();
            doing = "loadImage";
            started.loadImage();
            return started;
        } catch (Exception e) {
            findings.addFailure("image", doing, step, e);
            return null;
        }
    }
}
