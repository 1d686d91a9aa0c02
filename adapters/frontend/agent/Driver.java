package tabletproof;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/** The line to the kit. The two sides speak in turn; stepping/frames.ts describes the frames. */
final class Driver {
    /** By their numbers on the line. */
    enum Kind { TURN, CALL, REPLY, REFUSAL, ORDER, STATEMENT, FAILURE }

    private static final Kind[] KINDS = Kind.values();
    private static final int HEAD_BYTES = 9;
    private static final ByteBuffer IN = ByteBuffer.allocateDirect(1 << 16).flip();

    private static ByteBuffer out = ByteBuffer.allocateDirect(1 << 16);
    private static SocketChannel line;

    private Driver() {}

    static void connect(String path) throws IOException {
        line = SocketChannel.open(UnixDomainSocketAddress.of(path));
    }

    static synchronized void send(Kind kind, int id, byte[] payload) {
        if (out.remaining() < HEAD_BYTES + payload.length) {
            out = ByteBuffer.allocateDirect(2 * out.capacity() + payload.length).put(out.flip());
        }
        out.put((byte) kind.ordinal()).putInt(id).putInt(payload.length).put(payload);
    }

    static boolean hasNews() {
        return out.position() > 0;
    }

    /** Tells the kit at once that the simulation cannot go on. */
    static void fail(String why) {
        send(Kind.FAILURE, 0, bytes(why));
        try {
            flush();
        } catch (IOException e) {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Says that the frontend is quiet, and takes in what the kit sends until it gives the turn back. */
    static void exchange() {
        // An interrupt that is meant for the frontend's code would close the channel.
        final boolean wasInterrupted = Thread.interrupted();
        Watchdog.pause();
        try {
            send(Kind.TURN, 0, ByteBuffer.allocate(Long.BYTES).putLong(Clock.millis()).array());
            flush();
            for (Kind kind = null; kind != Kind.TURN; ) {
                ByteBuffer head = ByteBuffer.wrap(read(HEAD_BYTES));
                kind = KINDS[head.get()];
                Watchdog.resume();
                take(kind, head.getInt(), read(head.getInt()));
            }
        } catch (IOException | InterruptedException e) {
            Runtime.getRuntime().halt(1);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void take(Kind kind, int id, byte[] payload) throws InterruptedException {
        switch (kind) {
            case TURN -> runUntil(ByteBuffer.wrap(payload).getLong(), id == 1);
            case CALL -> answer("thrift", id, () -> Network.serve(payload));
            case ORDER -> answer("order", id, () -> bytes(Orders.obey(new String(payload, StandardCharsets.UTF_8))));
            case STATEMENT -> Statements.admit(id);
            default -> Network.answered(id, kind == Kind.REPLY ? payload : null);
        }
    }

    private static void runUntil(long ms, boolean clientWaits) {
        Coverage.beginTurn();
        synchronized (Scheduler.LOCK) {
            Timers.runUntil(ms, clientWaits);
        }
    }

    private static void answer(String name, int id, Callable<byte[]> work) {
        Scheduler.spawn(name, () -> {
            try {
                send(Kind.REPLY, id, work.call());
            } catch (Exception | LinkageError e) {
                e.printStackTrace();
                send(Kind.REFUSAL, id, bytes(e.toString()));
            }
        });
    }

    private static synchronized void flush() throws IOException {
        for (out.flip(); out.hasRemaining(); ) {
            line.write(out);
        }
        out.clear();
    }

    private static byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            if (!IN.hasRemaining()) {
                if (line.read(IN.clear()) < 0) {
                    throw new EOFException();
                }
                IN.flip();
            }
            int count = Math.min(IN.remaining(), length - done);
            IN.get(bytes, done, count);
            done += count;
        }
        return bytes;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
