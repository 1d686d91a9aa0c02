package tabletproof;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;

/** A client's socket on the {@link Network}. What was written goes out as one request when the reply is read. */
public final class VirtualSocket extends Socket {
    private final ByteArrayOutputStream request = new ByteArrayOutputStream();
    private final boolean isPooled;
    private ByteArrayInputStream reply = new ByteArrayInputStream(new byte[0]);
    private InetSocketAddress peer;
    private int patienceMs;

    /** For `new Socket()`. */
    public VirtualSocket(String site) {
        isPooled = !site.startsWith(Frontend.PACKAGE);
    }

    /** For `new Socket(host, port)`. */
    public VirtualSocket(String host, int port, String site) throws IOException {
        this(site);
        connect(new InetSocketAddress(host, port));
    }

    /** For `new Socket(address, port)`. */
    public VirtualSocket(InetAddress address, int port, String site) throws IOException {
        this(address.getHostAddress(), port, site);
    }

    /** Thrift's sockets outlast a scenario in their pool. So a new one must act as an old one, and fails at its call. */
    @Override
    public void connect(SocketAddress address, int timeoutMs) throws IOException {
        peer = (InetSocketAddress) address;
        if (!isPooled) {
            exchange();
        }
    }

    private void exchange() throws IOException {
        byte[] sent = request.toByteArray();
        request.reset();
        long sentMs = Clock.millis();
        try {
            reply = new ByteArrayInputStream(Network.call(peer.getHostString(), peer.getPort(), sent));
        } catch (IOException e) {
            // The frontend repeats a call after a broken connection, but not after a timeout.
            throw patienceMs > 0 && Clock.millis() - sentMs >= patienceMs ? new SocketTimeoutException("Read timed out") : e;
        }
    }

    @Override
    public boolean isConnected() {
        return peer != null;
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return peer;
    }

    @Override
    public OutputStream getOutputStream() {
        return request;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return awaitReply().read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return awaitReply().read(into, offset, length);
            }
        };
    }

    private InputStream awaitReply() throws IOException {
        if (request.size() > 0) {
            exchange();
        }
        return reply;
    }

    // Setting any option would open a real socket.
    @Override
    public void setSoTimeout(int ms) {
        patienceMs = ms;
    }

    @Override
    public void setSoLinger(boolean on, int seconds) {}

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public void setKeepAlive(boolean on) {}
}
