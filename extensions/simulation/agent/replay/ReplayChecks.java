package tabletproof;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the leader with what its journal, an image and a restore make of it.
 * See extensions/simulation/stepping/README.md.
 */
final class ReplayChecks {
    /** What a field holds that nothing has set. */
    private static final Set<String> UNSET = Set.of("null", "0", "-1", "0.0", "false");
    /** What a snapshot promises, and no daemon removes soon after a start. */
    private static final Set<String> LASTING = Set.of("CatalogMgr.catalogs", "LocalMetastore.idToDb", "Database.idToTable",
            "AuthenticationMgr.userToAuthenticationInfo", "AuthorizationMgr.userToPrivilegeCollection",
            "AuthorizationMgr.roleIdToPrivilegeCollection", "LoadMgr.idToLoadJob", "RoutineLoadMgr.idToRoutineLoadJob");

    private static ReplayChecks current = new ReplayChecks();
    /** What this process had when it began to lead. */
    private static Tree atStart;

    private final Findings findings = new Findings();
    /** How leader and follower differed last time. Only what is new is told. */
    private Map<Object, Difference> standing = Map.of();
    /** The differences that came while it was unsettled. They are no news when their objects leave the recycle bin. */
    private final Set<Object> untold = new HashSet<>();
    /** The first command since then. */
    private int uncompared = Integer.MAX_VALUE;
    private Follower follower;
    private Checkpoint checkpoint;
    private Tree leader;
    /** How many entries are from earlier processes. */
    private int inherited;
    /** The next differences follow from an image or from an exception, which are told in their own right. */
    private boolean isUnsettled;
    /** A leader that has replayed or loaded its metadata cannot decide between a follower and an image. */
    private boolean hasLeaderChanged;
    private boolean isStuck;

    private ReplayChecks() {}

    static void beginAnew() {
        Entries.beginAnew();
        current = new ReplayChecks();
    }

    /** Ends the checks of this scenario, whose leader goes on from another journal. */
    static void suspend() {
        current.isStuck = true;
    }

    /** The process writes its first entry. */
    static void noteStart(boolean hasPast) throws Exception {
        atStart = hasPast ? Copier.copy(Member.STATE.call(), false, null) : null;
    }

    /** The orders of replaying/replayInspector.ts. The first line has the words, and the rest is a journal. */
    static String obey(String text) throws Exception {
        String[] parts = text.split("\n", 2);
        List<String> words = List.of(parts[0].split(" "));
        Scheduler.me().isUnwatched = true;
        switch (words.get(0)) {
            case "missing":
                return String.join(", ", Member.missing(Member.Use.TWINS));
            case "savedByMain":
                Shape.SAVED_BY_MAIN.addAll(List.of(parts[1].split(" ")));
                return "";
            case "begin":
                Entries.attributeTo(Entries.SETUP);
                return "";
            case "journal":
                return Entries.text();
            case "lacking":
                return String.valueOf(Entries.lacking());
            case "inherit":
                current.inherited = Entries.inherit(parts[1]);
                return "";
            default:
                return current.report(Integer.parseInt(words.get(1)), words);
        }
    }

    private String report(int step, List<String> wishes) throws Exception {
        Entries.attributeTo(step);
        isUnsettled |= wishes.contains("newLeader");
        hasLeaderChanged |= wishes.contains("newLeader");
        uncompared = Math.min(uncompared, step);
        try {
            // A thread that is held may have a lock that twins need too.
            if (!isStuck && !Pauses.isHolding() && Entries.lacking() == 0 && !Entries.all().isEmpty()) {
                check(step, wishes);
            }
        } catch (Isolation.Stuck e) {
            e.printStackTrace();
            isStuck = true;
        }
        return findings.take();
    }

    private void check(int step, List<String> wishes) throws Exception {
        boolean isQuiet = !mayOweEntry();
        if (follower == null) {
            follower = new Follower();
            checkpoint = new Checkpoint(findings);
        }
        leader = isQuiet ? Copier.copy(Member.STATE.call(), false, leader) : leader;
        if (wishes.contains("restore") && inherited > 0) {
            checkRestore(step);
        }
        Tree replayed = catchUp(Entries.all().size());
        checkpoint.catchUp(follower.failed);
        if (isQuiet) {
            checkFollower(step, replayed);
        }
        if (wishes.contains("image")) {
            checkImage(step, isQuiet && !hasLeaderChanged);
        }
    }

    /** A thread that waits for the store or serves a client may be between a change and its entry. */
    private static boolean mayOweEntry() {
        return Network.isAwaited(Store.HOST)
                || Scheduler.ACTORS.values().stream().anyMatch(actor -> actor.name.equals("statement") && !actor.hasBegun);
    }

    private Tree catchUp(int count) throws Exception {
        return follower.catchUp(count, leader, (entry, e) -> {
            isUnsettled = true;
            findings.addFailure("follower", entry.operation(), entry.step, e);
        });
    }

    private void checkFollower(int step, Tree replayed) {
        Map<Object, Difference> present = new LinkedHashMap<>();
        Difference.between(leader, replayed).forEach(each -> present.putIfAbsent(List.of(each.path, each.how()), each));
        for (Difference difference : newAmong(present)) {
            if (isUnsettled) {
                untold.add(difference.withinItsObject());
            } else if (!untold.contains(difference.withinItsObject())) {
                tell("follower", difference, leader, replayed, uncompared, step);
            }
        }
        standing = present;
        uncompared = Integer.MAX_VALUE;
        isUnsettled = false;
        findings.checked.add("follower");
    }

    /** A difference that has only moved with its object, as into the recycle bin, does not go back to that move. */
    private List<Difference> newAmong(Map<Object, Difference> present) {
        Set<Object> moved = only(standing, present).map(Difference::withinItsObject).collect(Collectors.toSet());
        return only(present, standing).filter(each -> !moved.contains(each.withinItsObject())).collect(Collectors.toList());
    }

    private static Stream<Difference> only(Map<Object, Difference> here, Map<Object, Difference> there) {
        return here.keySet().stream().filter(key -> !there.containsKey(key)).map(here::get);
    }

    /** The follower stands for the leader at the snapshot's journal id, which may lie in the middle of an operation. */
    private void checkRestore(int step) throws Exception {
        Tree expected = catchUp(inherited);
        Set<Object> timed = placesThatTellTime(expected);
        for (Difference difference : Difference.between(expected, atStart)) {
            if (!timed.contains(difference.path)) {
                tell("restore", difference, expected, atStart);
            }
        }
        catchUp(Entries.all().size());
        // Since then its daemons have gone on with their work, so only losses count.
        Tree now = Copier.copy(Member.STATE.call(), false, atStart);
        for (Difference difference : Difference.between(atStart, now)) {
            if (difference.isLossFrom(LASTING)) {
                tell("restore", difference, atStart, now, step, step);
            }
        }
        findings.checked.add("restore");
    }

    /** The real checkpoints have replayed later than the follower. A second replay shows what depends on that. */
    private Set<Object> placesThatTellTime(Tree timely) throws Exception {
        Twin late = new Twin(false);
        for (Entries.Entry entry : Entries.all().subList(0, inherited)) {
            if (!follower.failed.contains(entry)) {
                late.replay(entry, Clock.millis());
            }
        }
        late.clearExpiredJobs();
        return Difference.between(timely, late.copy(false, timely)).stream().map(each -> each.path)
                .collect(Collectors.toSet());
    }

    private void checkImage(int step, boolean withDerived) throws Exception {
        Twin started = checkpoint.startFromImage(step);
        if (started != null) {
            follower.twin.clearExpiredJobs();
            follower.twin.sweepPrivileges();
            started.sweepPrivileges();
            Tree replayed = follower.twin.copy(withDerived, null);
            Tree loaded = started.copy(withDerived, replayed);
            Tree led = withDerived ? Copier.copy(Member.STATE.call(), true, replayed) : replayed;
            Set<Object> derived = new HashSet<>();
            for (Difference difference : Difference.between(replayed, loaded)) {
                judge(difference, led, replayed, loaded);
                if (!difference.isSaved() && derived.add(difference.toFirstDerived())) {
                    judgeMembers(difference.toFirstDerived(), led, replayed, loaded);
                }
            }
        }
        findings.checked.add("image");
    }

    /** A field that no image holds counts if both loading and the leader set it, and the leader sides with one twin. */
    private void judge(Difference difference, Tree led, Tree replayed, Tree loaded) {
        List<Object> path = difference.path;
        boolean isComputed = isSet(difference.actual) && isSet(led.at(path));
        if (difference.isSaved() || (isComputed && Difference.between(led.at(path), difference.expected).isEmpty())) {
            tell("image", difference, replayed, loaded);
        } else if (isComputed && Difference.between(led.at(path), difference.actual).isEmpty()) {
            Difference reversed = new Difference(path, difference.actual, difference.expected);
            tell("follower", reversed, led, replayed);
        }
    }

    /** A list that all three fill, and in which the follower differs from an image, must be as long as on the leader. */
    private void judgeMembers(List<Object> path, Tree led, Tree replayed, Tree loaded) {
        int length = lengthOf(replayed.at(path));
        if (length > 0 && lengthOf(loaded.at(path)) > 0 && length < lengthOf(led.at(path))) {
            Difference.between(led, replayed).stream().filter(each -> each.isLossFrom(path)).limit(1)
                    .forEach(each -> tell("follower", each, led, replayed));
        }
    }

    private static int lengthOf(Object list) {
        return list instanceof Tree && ((Tree) list).isOrdered ? ((Tree) list).keys.length : 0;
    }

    private static boolean isSet(Object value) {
        return value instanceof Tree || !UNSET.contains(String.valueOf(value));
    }

    private void tell(String check, Difference difference, Tree expected, Tree actual) {
        int step = follower.lastChangeOf(difference.path);
        tell(check, difference, expected, actual, step, step);
    }

    private void tell(String check, Difference difference, Tree expected, Tree actual, int since, int step) {
        Map<String, Object> told = difference.describe(expected, actual);
        told.putAll(Map.of("check", check, "since", since, "step", step));
        told.put("operations", follower.operationsOn(difference.path, since, step));
        findings.differences.add(told);
    }
}
