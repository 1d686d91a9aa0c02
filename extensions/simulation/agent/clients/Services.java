package tabletproof;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Calls the Thrift methods by which a backend reads `information_schema` and `sys`. They are found in the build. */
final class Services {
    private static final String SENDS = "send_";
    /** The fourth byte of a message tells a reply from an exception. */
    private static final int KIND_AT = 3;
    private static final int REPLY = 2;
    private static final Set<String> IDENTITIES = Set.of("TUserIdentity", "TAuthInfo");
    /** These views take arguments, but no user. */
    private static final Set<String> ANONYMOUS = Set.of("getLoads", "getStreamLoads", "getRoutineLoadJobs", "getGrantsTo");
    /** Two walk the real threads or heap, two query tables that are never made here, and no backend calls the last. */
    private static final Set<String> LEFT_OUT =
            Set.of("getFeThreads", "listFeMemoryUsage", "getColumnStatsUsage", "listPipeFiles", "listConnections");
    /** The values of the field `type` that a backend sends. Other views leave it out. */
    private static final Map<String, List<String>> TYPES =
            Map.of("getGrantsTo", List.of("USER", "ROLE"), "listMaterializedViewStatus", List.of("MATERIALIZED_VIEW"),
                    "listTableStatus", List.of("VIEW"));

    private Services() {}

    /** Each place is a database and a table, with a tab between. */
    static void callAll(List<String> places, Requests requests) throws Exception {
        List<Method> views = Stream.of(Member.NEW_CLIENT.owner().getMethods()).filter(Services::isView)
                .sorted(Comparator.comparing(Method::getName)).collect(Collectors.toList());
        for (Method view : views) {
            for (Object request : requestsOf(view, places)) {
                requests.start("thrift", nameOf(view), () -> answers(view, request));
            }
        }
    }

    /** Other methods that read need arguments of which the agent knows nothing. */
    private static boolean isView(Method method) {
        if (!method.getName().matches(SENDS + "(get|list|describe).*") || method.getParameterCount() != 1) {
            return false;
        }
        String name = nameOf(method);
        List<Field> fields = fieldsOf(method.getParameterTypes()[0]);
        return !LEFT_OUT.contains(name) && (ANONYMOUS.contains(name) || fields.isEmpty()
                || fields.stream().anyMatch(field -> IDENTITIES.contains(field.getType().getSimpleName())));
    }

    private static String nameOf(Method view) {
        return view.getName().substring(SENDS.length());
    }

    private static List<Object> requestsOf(Method view, List<String> places) throws Exception {
        List<Object> requests = new ArrayList<>();
        for (String place : places.isEmpty() ? List.of("information_schema\ttables") : places) {
            for (String constant : TYPES.getOrDefault(nameOf(view), List.of(""))) {
                Object request = filled(view.getParameterTypes()[0], place.split("\t"), constant);
                if (!requests.contains(request)) {
                    requests.add(request);
                }
            }
        }
        return requests;
    }

    /** As for a query of root without a filter. A backend asks once for each database, or for each table. */
    private static Object filled(Class<?> type, String[] place, String constant) throws Exception {
        Object request = type.getConstructor().newInstance();
        for (Field field : fieldsOf(type)) {
            String kind = field.getType().getSimpleName();
            if (kind.equals("TUserIdentity")) {
                field.set(request, root());
            } else if (kind.equals("TAuthInfo")) {
                field.set(request, filled(field.getType(), place, constant));
            } else if (field.getName().equals("type") && !constant.isEmpty()) {
                field.set(request, field.getType().getField(constant).get(null));
            } else if (field.getName().equals("db")) {
                field.set(request, place[0]);
            } else if (field.getName().equals("table_name") && type.getSimpleName().equals("TDescribeTableParams")) {
                field.set(request, place[1]);
            }
        }
        return request;
    }

    private static Object root() throws Exception {
        Object user = Member.NEW_IDENTITY.call();
        Member.SET_USER.of(user, "root");
        Member.SET_HOST.of(user, "%");
        Member.SET_IS_DOMAIN.of(user, false);
        return user;
    }

    private static List<Field> fieldsOf(Class<?> type) {
        return Stream.of(type.getFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
                .collect(Collectors.toList());
    }

    /** The build's own client writes the bytes, which then take the way of any call. */
    private static boolean answers(Method view, Object request) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Object transport = Member.NEW_STREAM_TRANSPORT.call(InputStream.nullInputStream(), bytes);
        view.invoke(Member.NEW_CLIENT.call(Member.NEW_PROTOCOL.call(transport)), request);
        return Thrift.serve(bytes.toByteArray())[KIND_AT] == REPLY;
    }
}
