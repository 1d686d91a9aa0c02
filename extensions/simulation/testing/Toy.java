package com.starrocks.toy;

import com.starrocks.clone.Quorum;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A program in the frontend's package for the tests of the agent. Each second it asks a backend what to do. */
public final class Toy {
    private static final ExecutorService POOL = Executors.newFixedThreadPool(2);
    private static final List<Integer> STATE = new ArrayList<>();
    private static int count;
    private static final Daemon LAZY = new Daemon("lazy", () -> count++);

    private enum Colour { RED, GREEN, BLUE, BLACK }

    /** Is loaded after the heap was saved. */
    private static final class Late {
        static long count;
    }

    /** Starts a thread when it is first used. */
    private static final class Starter {
        static int rounds;

        static {
            new Daemon("late", () -> rounds++).start();
        }
    }

    private Toy() {}

    /** Starts the waiters of each way that is given, and runs for ever. */
    public static void main(String[] ways) throws InterruptedException {
        for (String way : ways) {
            Waiter.startAll(way);
        }
        new Daemon("toy", Toy::serve).start();
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void serve() throws Exception {
        String wish = tell("?");
        if (!wish.isEmpty()) {
            tell(wish.matches("\\d") ? Quorum.decide(Integer.parseInt(wish)) : String.valueOf(Wishes.carryOut(wish)));
        }
    }

    private static String tell(String text) {
        try (Socket socket = new Socket("127.0.0.2", 7)) {
            socket.getOutputStream().write(text.getBytes());
            return new String(socket.getInputStream().readAllBytes()).trim();
        } catch (IOException e) {
            return "";
        }
    }

    private static final class Wishes {
        static Object carryOut(String wish) throws Exception {
            Class<?> owner = wish.startsWith("pool.") ? Limits.class : Wishes.class;
            return owner.getDeclaredMethod(wish.replace("pool.", "")).invoke(null);
        }

        static Object provoke() {
            Waiter.isProvoked = true;
            return "";
        }

        static Object release() {
            Waiter.ALL.forEach(Waiter::release);
            return "";
        }

        static Object wakings() {
            return Waiter.ALL.stream().map(each -> each.name + "=" + each.wakings).collect(Collectors.joining(","));
        }

        static Object startLate() {
            if (LAZY.getState() == Thread.State.NEW) {
                LAZY.start();
                new Daemon("passing", () -> count += 100).start();
            }
            return List.of(count, Starter.rounds);
        }

        static Object restless() throws InterruptedException {
            return roundsWithoutInterval(() -> count++);
        }

        static Object busy() throws InterruptedException {
            return roundsWithoutInterval(() -> {
                count++;
                Thread.sleep(70);
            });
        }

        static int roundsWithoutInterval(Daemon.Round round) throws InterruptedException {
            Daemon daemon = new Daemon("restless", round);
            daemon.intervalMs = 0;
            daemon.start();
            Thread.sleep(1200);
            return count;
        }

        static Object deadlock() throws Exception {
            return inPool(() -> lockBoth(STATE, POOL), () -> lockBoth(POOL, STATE));
        }

        static Object lockBoth(Object first, Object second) throws InterruptedException {
            synchronized (first) {
                after(1);
                synchronized (second) {
                    return "";
                }
            }
        }

        static Object queueForLock() throws Exception {
            Lock lock = new ReentrantLock();
            // The property outlasts a reset.
            return inPool(() -> holding(lock, Wishes::block), () -> holding(lock,
                    () -> System.setProperty("interrupted", String.valueOf(Thread.currentThread().isInterrupted()))));
        }

        static Object holding(Lock lock, Callable<?> work) throws Exception {
            lock.lock();
            try {
                return work.call();
            } finally {
                lock.unlock();
            }
        }

        static Object wasInterrupted() {
            return System.getProperty("interrupted");
        }

        static Object count() {
            return List.of(STATE.add(++count), STATE, ++Late.count);
        }

        static Object pool() throws Exception {
            return inPool(() -> after(30), () -> after(10), () -> after(5));
        }

        static Object monitor() throws Exception {
            return inPool(() -> locked(30), () -> locked(10));
        }

        static Object signals() throws Exception {
            return inPool(Wishes::awaitSignal, Wishes::signal);
        }

        static Object block() throws InterruptedException {
            return new CountDownLatch(1).await(1000, TimeUnit.DAYS);
        }

        static Object hang() throws IOException {
            return new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress()).accept();
        }

        static Object time() throws Exception {
            long startMs = System.currentTimeMillis();
            TimeUnit.HOURS.sleep(1);
            new CountDownLatch(1).await(2, TimeUnit.SECONDS);
            Executors.newScheduledThreadPool(1).schedule(() -> 0, 3, TimeUnit.MILLISECONDS).get();
            Executors.newScheduledThreadPool(1).schedule(() -> 0, 100, TimeUnit.MICROSECONDS).get();
            TimeUnit.NANOSECONDS.sleep(1);
            return List.of(new Date().getTime() - startMs, java.time.Clock.systemUTC().instant().toEpochMilli() - startMs);
        }

        static Object randomness() {
            List<Colour> shuffled = new ArrayList<>(List.of(Colour.values()));
            Collections.shuffle(shuffled);
            Set<Object> hashed = new HashSet<>(List.of(new Toy(), new Toy(), Colour.RED.hashCode()));
            Supplier<Random> referred = ThreadLocalRandom::current;
            Supplier<Double> fraction = Math::random;
            Supplier<UUID> id = UUID::randomUUID;
            return List.of(referred.get().nextLong(), fraction.get(), id.get(),
                    shuffled, hashed, new Random().nextLong(), Math.random(), UUID.randomUUID(),
                    ThreadLocalRandom.current().nextLong(), System.nanoTime());
        }

        static Object table() {
            Map<Long, String> table = new HashMap<>(Map.of(1L, "a", 2L, "gone", 3L, "b", 16L, "c"));
            table.values().remove("gone");
            return String.join("", table.values());
        }

        static Object copy() {
            return new ArrayList<>(new HashSet<>(List.of(1L, 3L, 16L)));
        }

        static Object queue() {
            PriorityQueue<String> queue = new PriorityQueue<>(Comparator.comparingInt(String::length));
            queue.addAll(List.of("a", "last", "b"));
            return queue.poll() + queue.poll() + queue.poll();
        }

        static List<Object> inPool(Callable<?>... tasks) throws Exception {
            List<Future<?>> futures = new ArrayList<>();
            for (Callable<?> task : tasks) {
                futures.add(POOL.submit(task));
            }
            List<Object> results = new ArrayList<>();
            for (Future<?> future : futures) {
                results.add(future.get());
            }
            return results;
        }

        static long after(long ms) throws InterruptedException {
            Thread.sleep(ms);
            return System.currentTimeMillis() % 1000;
        }

        static synchronized long locked(long ms) throws InterruptedException {
            return after(ms);
        }

        static long awaitSignal() throws InterruptedException {
            synchronized (STATE) {
                STATE.wait();
                return after(0);
            }
        }

        static long signal() throws InterruptedException {
            synchronized (STATE) {
                STATE.notify();
                return after(7);
            }
        }

        static Object stray() throws IOException {
            new Timer().schedule(new TimerTask() {
                @Override
                public void run() {
                    tell("astray");
                }
            }, 0);
            return hang();
        }

        static Object interrupt() throws Exception {
            Future<?> sleeper = POOL.submit(() -> locked(500));
            after(20);
            sleeper.cancel(true);
            return locked(1);
        }
    }
}
