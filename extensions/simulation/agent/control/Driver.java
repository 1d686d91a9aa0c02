package tabletproof;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import sun.nio.ch.IOUtil;

/** The line to the kit. The two sides speak in turn; stepping/frames.ts describes the frames. */
final class Driver {
    /** By their numbers on the line. */
    enum Kind { TURN, CALL, REPLY, REFUSAL, ORDER, STATEMENT, FAILURE, NOTICE }

    private static final Kind[] KINDS = Kind.values();
    private static final int HEAD_BYTES = 9;

    private static ByteBuffer out = ByteBuffer.allocate(1 << 16);
    private static DataInputStream fromKit;
    private static FileOutputStream toKit;

    private Driver() {}

    /** JDK 11 cannot open a Unix socket, so the JVM inherits an open one. A first byte says that the agent is loaded. */
    static void connect(int descriptor) throws IOException {
        FileDescriptor line = IOUtil.newFD(descriptor);
        IOUtil.configureBlocking(line, true);
        fromKit = new DataInputStream(new BufferedInputStream(new FileInputStream(line)));
        toKit = new FileOutputStream(line);
        toKit.write(0);
    }

    static synchronized void send(Kind kind, int id, byte[] payload) {
        if (out.remaining() < HEAD_BYTES + payload.length) {
            out = ByteBuffer.allocate(2 * out.capacity() + payload.length).put(out.flip());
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
        // An interrupt that is meant for the frontend's code would end the wait for a statement.
        final boolean wasInterrupted = Thread.interrupted();
        Watchdog.pause();
        try {
            Notices.flush();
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
            case TURN:
                runUntil(ByteBuffer.wrap(payload).getLong(), id == 1);
                break;
            case CALL:
                answer("thrift", id, () -> Network.serveBackend(payload));
                break;
            case ORDER:
                answer("order", id, () -> bytes(Orders.obey(new String(payload, StandardCharsets.UTF_8))));
                break;
            case STATEMENT:
                Statements.admit(id);
                break;
            default:
                Network.answered(id, kind == Kind.REPLY ? payload : null);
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
            } catch (Exception | LinkageError | Unwinding.Signal e) {
                e.printStackTrace();
                send(Kind.REFUSAL, id, bytes(e.toString()));
            }
        });
    }

    private static synchronized void flush() throws IOException {
        toKit.write(out.array(), 0, out.position());
        out.clear();
    }

    private static byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        fromKit.readFully(bytes);
        return bytes;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
