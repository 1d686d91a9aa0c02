package tabletproof;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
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
        Object transport = Frontend.type(LIBRARY + "transport.TIOStreamTransport")
                .getConstructor(InputStream.class, OutputStream.class)
                .newInstance(new ByteArrayInputStream(request), reply);
        Object protocol = protocolOn(transport);
        Frontend.call(events, "processContext", connection(), transport, transport);
        Frontend.call(processor, "process", protocol, protocol);
        return reply.toByteArray();
    }

    /** All calls seem to come over one connection from the loopback. */
    private static Object connection() throws Exception {
        if (connection == null) {
            Socket socket = new VirtualSocket("127.0.0.1", 1, LIBRARY);
            Class<?> transport = Frontend.type(LIBRARY + "transport.TSocket");
            Object protocol = protocolOn(transport.getConstructor(Socket.class).newInstance(socket));
            connection = Frontend.call(events, "createContext", protocol, protocol);
        }
        return connection;
    }

    private static Object protocolOn(Object transport) throws ReflectiveOperationException {
        return Frontend.type(LIBRARY + "protocol.TBinaryProtocol")
                .getConstructor(Frontend.type(LIBRARY + "transport.TTransport"))
                .newInstance(transport);
    }
}
