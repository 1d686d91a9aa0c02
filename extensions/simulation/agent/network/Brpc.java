package tabletproof;

import java.net.ConnectException;
import java.util.Collections;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.WeakHashMap;

/** Puts the frontend's bRPC client on the {@link Network}, in place of Netty. */
public final class Brpc {
    private static final Map<Object, Peer> PEERS = Collections.synchronizedMap(new WeakHashMap<>());

    private static final class Peer {
        final String host;
        final int port;

        Peer(String host, int port) {
            this.host = host;
            this.port = port;
        }
    }

    private Brpc() {}

    /** Notes where a channel leads. */
    public static void created(Object channel, Object client, String host, int port) {
        PEERS.put(channel, new Peer(host, port));
    }

    /** There are no connections to manage. */
    public static Object skip() {
        return Hooks.SKIP;
    }

    /** Makes a call. Where nothing listens, it fails as the client's pool of connections does. */
    public static Object transport(Object channel, Object connection, Object request, Object callback) throws Exception {
        Peer peer = PEERS.get(channel);
        Object response = Member.NEW_PACKAGE.call();
        try {
            Object bytes = Network.call(peer.host, peer.port, (byte[]) Member.WRITE_PACKAGE.of(request));
            Member.READ_PACKAGE.of(response, bytes);
        } catch (ConnectException e) {
            throw new RuntimeException("Unable to validate object", new NoSuchElementException().initCause(e));
        }
        Member.CALL_BACK.of(callback, response);
        return Hooks.SKIP;
    }
}
