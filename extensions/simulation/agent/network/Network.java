package tabletproof;

import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** Carries the frontend's calls to the kit. They are the bytes of the real protocols, but no socket orders them. */
final class Network {
    private static final String OWN_HOST = "127.0.0.1";
    private static final Map<Integer, Call> OPEN = new LinkedHashMap<>();

    private static int calls;
    private static boolean isCut;

    private static final class Call {
        final Actor caller = Scheduler.me();
        String host;
        byte[] reply;
    }

    private Network() {}

    /** While it is cut, no backend hears the frontend, and time passes without the kit. */
    static void setCut(boolean cut) {
        isCut = cut;
        new ArrayList<>(OPEN.keySet()).forEach(id -> answered(id, null));
    }

    static boolean isCut() {
        return isCut;
    }

    /** Some thread waits for an answer of this host. */
    static boolean isAwaited(String host) {
        return OPEN.values().stream().anyMatch(call -> call.host.equals(host));
    }

    /** Sends a request and waits for the reply. An empty one only asks whether the port is open. */
    static byte[] call(String host, int port, byte[] request) throws ConnectException {
        Isolation.refuseWait();
        Call call = new Call();
        call.host = host;
        if (Scheduler.isMyTurn()) {
            int id = ++calls;
            OPEN.put(id, call);
            send(id, host, port, request);
            while (OPEN.containsKey(id)) {
                Scheduler.block(call.caller, Scheduler.FOREVER, Network.class.getName());
            }
        } else if (Baseline.isBooted()) {
            // A mere refusal would hide a part of the frontend from all checks.
            String stack = Watchdog.stackOf(Thread.currentThread());
            Driver.fail("a thread that is not stepped calls " + host + ":" + port + stack);
        }
        if (call.reply == null) {
            throw new ConnectException("Connection refused");
        }
        return call.reply;
    }

    private static void send(int id, String host, int port, byte[] request) {
        if (host.equals(OWN_HOST)) {
            Scheduler.spawn("thrift", () -> answered(id, ownReply(request)));
        } else if (isCut || Journal.hasDied()) {
            OPEN.remove(id);
        } else {
            Driver.send(Driver.Kind.CALL, id, headed(host + ":" + port, request));
        }
    }

    static byte[] headed(String line, byte[] body) {
        byte[] head = Driver.bytes(line + "\n");
        return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
    }

    /** Hands a request to the frontend's service for its protocol. */
    static byte[] serve(byte[] request) throws Exception {
        byte[] reply = request[0] == Grpc.FIRST_BYTE ? Grpc.serve(request) : Thrift.serve(request);
        if (Journal.hasDied()) {
            throw new ConnectException("the leader has died");
        }
        return reply;
    }

    static byte[] serveBackend(byte[] request) throws Exception {
        Scheduler.me().request = request;
        return serve(request);
    }

    /** A call comes a second time, as when its connection has broken. The backend takes the answer to the first. */
    static void repeat(byte[] request) {
        Scheduler.spawn("thrift", () -> ownReply(request));
    }

    /** The frontend calls itself where a follower would call the leader. */
    private static byte[] ownReply(byte[] request) {
        try {
            boolean isHeard = request.length > 0 && (request[0] == Grpc.FIRST_BYTE || Thrift.isListening());
            return isHeard ? serve(request) : null;
        } catch (Exception e) {
            e.printStackTrace();
            return null;
        }
    }

    /** The reply is null where nothing listens. */
    static void answered(int id, byte[] reply) {
        Call call = OPEN.remove(id);
        if (call != null) {
            call.reply = reply;
            Scheduler.wake(call.caller);
        }
    }
}
