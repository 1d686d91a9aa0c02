package tabletproof;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.util.concurrent.atomic.AtomicReference;

/** Puts the calls of and to the star manager on the {@link Network}: a line with the method's path, then the message. */
public final class Grpc {
    static final char FIRST_BYTE = '/';
    private static Object service;
    private static Object definition;

    private Grpc() {}

    /** Notes the service. Later ones belong to checkpoints. */
    public static void serving(Object created) throws Exception {
        if (service == null) {
            service = created;
            definition = Member.BIND_SERVICE.of(created);
        }
    }

    /** For a blocking stub. */
    public static Serializable call(Object channel, Object method, Object options, Object message) throws Exception {
        String[] peer = ((String) Member.AUTHORITY.of(channel)).split(":");
        byte[] request = Network.headed(FIRST_BYTE + (String) Member.METHOD_PATH.of(method), bytesOf(message));
        try {
            // A twin cannot wait for the network, and may only read.
            boolean isDirect = Isolation.isEntered()
                    && Member.METHOD_PATH.of(method).toString().matches(".*/(Get|List)\\w+");
            byte[] reply = isDirect ? serve(request) : Network.call(peer[0], Integer.parseInt(peer[1]), request);
            return (Serializable) Member.PARSE_RESPONSE.of(method, new ByteArrayInputStream(reply));
        } catch (ConnectException e) {
            throw (RuntimeException) Member.AS_EXCEPTION.of(Member.UNAVAILABLE.call());
        }
    }

    static byte[] serve(byte[] request) throws Exception {
        InputStream rest = new ByteArrayInputStream(request);
        StringBuilder path = new StringBuilder();
        for (int next = rest.read(); next > '\n'; next = rest.read()) {
            path.append((char) next);
        }
        Object method = Member.DESCRIPTOR.of(Member.SERVICE_METHOD.of(definition, path.substring(1)));
        String name = path.substring(path.lastIndexOf("/") + 1);
        Object message = Member.PARSE_REQUEST.of(method, rest);
        return bytesOf(responseOf(Character.toLowerCase(name.charAt(0)) + name.substring(1), message));
    }

    /** The service has just named this method itself, so it is no {@link Member}. */
    private static Object responseOf(String name, Object message) throws Exception {
        AtomicReference<Object> response = new AtomicReference<>();
        InvocationHandler keep = (proxy, method, given) ->
                method.getName().equals("onNext") ? response.getAndSet(given[0]) : null;
        Class<?>[] observer = {Member.ON_NEXT.owner()};
        String form = name + "(" + message.getClass().getSimpleName() + ",StreamObserver)";
        Object proxy = Proxy.newProxyInstance(ClassLoader.getSystemClassLoader(), observer, keep);
        Reflection.use(Reflection.find(service.getClass(), form), service, message, proxy);
        return response.get();
    }

    private static byte[] bytesOf(Object message) throws Exception {
        return (byte[]) Member.MESSAGE_BYTES.of(message);
    }
}
