package tabletproof;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * SHOW FRONTENDS asks Berkeley DB for its group, over new sockets and threads each time. No other node ever joins that
 * group, so observations ask each set of addresses once.
 */
public final class ReplicationGroup {
    private static final Map<List<Object>, Optional<Object>> ANSWERS = new HashMap<>();
    private static boolean isAsking;

    private ReplicationGroup() {}

    /** For ReplicationGroupAdmin.getGroup. */
    public static Optional<Object> members(Object admin) throws Exception {
        return answer(Member.GROUP_MEMBERS, admin);
    }

    /** For ReplicationGroupAdmin.getMasterNodeName. */
    public static Optional<Object> master(Object admin) throws Exception {
        return answer(Member.GROUP_MASTER, admin);
    }

    private static Optional<Object> answer(Member question, Object admin) throws Exception {
        if (!Scheduler.isMyTurn() || !Scheduler.me().isObserver || isAsking) {
            return null;
        }
        List<Object> key = List.of(question, Member.GROUP_ADDRESSES.of(admin));
        if (!ANSWERS.containsKey(key)) {
            isAsking = true;
            try {
                ANSWERS.put(key, Optional.of(question.of(admin)));
            } finally {
                isAsking = false;
            }
        }
        return ANSWERS.get(key);
    }
}
