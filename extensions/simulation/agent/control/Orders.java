package tabletproof;

import java.util.Set;

/** What the kit can ask of the agent. Each order runs as an actor. */
final class Orders {
    private Orders() {}

    /** The first line names the order, and the rest is its argument. */
    static String obey(String text) throws Exception {
        String[] parts = text.split("\n", 2);
        switch (parts[0]) {
            case "missing":
                return String.join(", ", missing());
            case "missingForViews":
                return String.join(", ", Member.missing(Member.Use.VIEWS));
            case "pause":
                return Pauses.arm(parts[1]);
            case "show":
                Scheduler.me().isObserver = true;
                return Views.show(parts[1].split("\n"));
            case "monitor":
                return Monitoring.read(parts[1].split("\n"));
            case "measure":
                return ChangedClasses.add(parts[1].split("\n"));
            case "handover":
                return Handovers.obey(parts[1]);
            case "replay":
                return ReplayChecks.obey(parts[1]);
            default:
                return describe(parts[0], parts[1]);
        }
    }

    /** The orders that ask about the frontend's code. */
    private static String describe(String order, String argument) throws Exception {
        switch (order) {
            case "listing":
                return Listing.text();
            case "switches":
                return Switches.text();
            case "guards":
                return Guards.text(argument.split("\n"));
            case "thriftNames":
                return ThriftNames.text(argument);
            case "protobufNames":
                return ProtobufNames.text(argument);
            default:
                return tell(order, argument);
        }
    }

    /** The orders that only read or record. */
    private static String tell(String order, String argument) throws Exception {
        switch (order) {
            case "hits":
                return Coverage.hits();
            case "trails":
                return Trails.obey(argument);
            case "catalog":
                return Catalog.text();
            case "blocked":
                return Deadlocks.blocked();
            case "hasDied":
                return String.valueOf(Journal.hasDied());
            default:
                change(order, argument);
                return "";
        }
    }

    /** What a run in this mode could come to need, and the frontend or the JDK lacks. */
    private static Set<String> missing() {
        Member.Use mode = Frontend.HAS_SHARED_DATA ? Member.Use.SHARED_DATA : Member.Use.SHARED_NOTHING;
        Set<String> missing = Member.missing(Member.Use.ALWAYS, mode);
        missing.addAll(Hooks.missing());
        return missing;
    }

    private static void change(String order, String argument) throws Exception {
        switch (order) {
            case "save":
                save(Long.parseLong(argument));
                break;
            case "forgetViews":
                Views.forget();
                break;
            case "keepLocks":
                Locks.keep();
                break;
            case "mute":
                Baseline.mute(argument);
                break;
            case "reset":
                reset(Long.parseLong(argument));
                break;
            case "schedule":
                Schedule.change(Long.parseLong(argument));
                break;
            default:
                changeLeader(order, argument);
        }
    }

    private static void changeLeader(String order, String argument) throws Exception {
        switch (order) {
            case "dieAfter":
                Journal.dieAfter(Integer.parseInt(argument));
                break;
            case "saveClasses":
                ClassCache.save();
                break;
            case "changeLeader":
                Journal.changeLeader(argument.equals("image"));
                break;
            default:
                restart(order, argument);
        }
    }

    /** The steps by which a frontend starts again. */
    private static void restart(String order, String argument) throws Exception {
        switch (order) {
            case "crash":
                SharedJournals.crash(Long.parseLong(argument));
                break;
            case "recover":
                SharedJournals.recover();
                break;
            case "configured":
                Journal.forgetSlotNumber();
                break;
            case "saveTimers":
                Baseline.saveTimers();
                break;
            case "restoreTimers":
                Baseline.restoreTimers(Long.parseLong(argument));
                break;
            case "wake":
                Timers.wake(argument);
                break;
            default:
                throw new IllegalArgumentException(order);
        }
    }

    private static void save(long fromMs) throws Exception {
        Baseline.save(fromMs);
        beginJournal();
    }

    private static void beginJournal() throws Exception {
        ReplayChecks.beginAnew();
        if (Frontend.HAS_SHARED_DATA) {
            SharedJournals.beginAnew();
        } else {
            Journal.beginAnew();
        }
    }

    private static void reset(long nowMs) throws Exception {
        Schedule.change(Schedule.USUAL);
        Baseline.restore(nowMs);
        beginJournal();
        Pauses.forget();
        Trails.forget();
        LockOrder.forget();
        Notices.forget();
        Coverage.forget();
        Dice.forget();
        Views.forget();
    }
}
