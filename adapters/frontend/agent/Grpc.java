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
            definition = Frontend.call(created, "bindService");
        }
    }

    /** For a blocking stub. */
    public static Serializable call(Object channel, Object method, Object options, Object message) throws Exception {
        String[] peer = ((String) Frontend.call(channel, "authority")).split(":");
        byte[] request = Network.headed(FIRST_BYTE + (String) Frontend.call(method, "getFullMethodName"), bytesOf(message));
        try {
            byte[] reply = Network.call(peer[0], Integer.parseInt(peer[1]), request);
            return (Serializable) Frontend.call(method, "parseResponse", new ByteArrayInputStream(reply));
        } catch (ConnectException e) {
            Object status = Frontend.type("io.grpc.Status").getField("UNAVAILABLE").get(null);
            throw (RuntimeException) Frontend.call(status, "asRuntimeException");
        }
    }

    static byte[] serve(byte[] request) throws Exception {
        InputStream rest = new ByteArrayInputStream(request);
        StringBuilder path = new StringBuilder();
        for (int next = rest.read(); next > '\n'; next = rest.read()) {
            path.append((char) next);
        }
        Object method = Frontend.call(Frontend.call(definition, "getMethod", path.substring(1)), "getMethodDescriptor");
        String name = path.substring(path.lastIndexOf("/") + 1);
        Object message = Frontend.call(method, "parseRequest", rest);
        return bytesOf(responseOf(Character.toLowerCase(name.charAt(0)) + name.substring(1), message));
    }

    private static Object responseOf(String name, Object message) throws Exception {
        AtomicReference<Object> response = new AtomicReference<>();
        InvocationHandler keep = (proxy, method, given) ->
                method.getName().equals("onNext") ? response.getAndSet(given[0]) : null;
        Class<?>[] observer = {Frontend.type("io.grpc.stub.StreamObserver")};
        Frontend.call(service, name, message, Proxy.newProxyInstance(ClassLoader.getSystemClassLoader(), observer, keep));
        return response.get();
    }

    private static byte[] bytesOf(Object message) throws Exception {
        return (byte[]) Frontend.call(message, "toByteArray");
    }
}
