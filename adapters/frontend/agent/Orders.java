package tabletproof;

/** What the kit can ask of the agent. Each order runs as an actor. */
final class Orders {
    private Orders() {}

    /** The first line names the order, and the rest is its argument. */
    static String obey(String text) throws Exception {
        String[] parts = text.split("\n", 2);
        switch (parts[0]) {
            case "missingHooks":
                return Hooks.missing();
            case "show":
                return Views.show(parts[1].split("\n"));
            case "listing":
                return Listing.text();
            case "hits":
                return Coverage.hits();
            default:
                change(parts[0], parts[1]);
                return "";
        }
    }

    private static void change(String order, String argument) throws Exception {
        switch (order) {
            case "save" -> save(Long.parseLong(argument));
            case "mute" -> Baseline.mute(argument);
            case "reset" -> reset(Long.parseLong(argument));
            case "schedule" -> Schedule.change(Long.parseLong(argument));
            case "changeLeader" -> Journal.changeLeader(argument.equals("image"));
            default -> throw new IllegalArgumentException(order);
        }
    }

    private static void save(long fromMs) {
        Baseline.save(fromMs);
        Journal.beginAnew();
    }

    private static void reset(long nowMs) {
        Schedule.change(Schedule.USUAL);
        Baseline.restore(nowMs);
        Journal.beginAnew();
        Coverage.forget();
        Dice.forget();
        Views.forget();
    }
}
