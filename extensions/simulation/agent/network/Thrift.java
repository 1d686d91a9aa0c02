package tabletproof;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.Socket;

/** Hands the calls of backends to the frontend's Thrift service. */
public final class Thrift {
    private static final String LIBRARY = "org.apache.thrift.";

    private static Object processor;
    private static Object events;
    private static Object connection;

    private Thrift() {}

    /** Notes the frontend's service. */
    public static void serving(Object created) {
        if (created.getClass().getName().startsWith(Frontend.PACKAGE)) {
            processor = created;
        }
    }

    /** Notes who tells the service where a call comes from. */
    public static void listening(Object server, Object handler) {
        events = handler;
    }

    static boolean isListening() {
        return events != null;
    }

    static byte[] serve(byte[] request) throws Exception {
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        Object transport = Member.NEW_STREAM_TRANSPORT.call(new ByteArrayInputStream(request), reply);
        Object protocol = Member.NEW_PROTOCOL.call(transport);
        Member.PROCESS_CONTEXT.of(events, connection(), transport, transport);
        Member.PROCESS.of(processor, protocol, protocol);
        return reply.toByteArray();
    }

    /** All calls seem to come over one connection from the loopback. */
    private static Object connection() throws Exception {
        if (connection == null) {
            Socket socket = new VirtualSocket("127.0.0.1", 1, LIBRARY);
            Object protocol = Member.NEW_PROTOCOL.call(Member.NEW_SOCKET_TRANSPORT.call(socket));
            connection = Member.CREATE_CONTEXT.of(events, protocol, protocol);
        }
        return connection;
    }
}
