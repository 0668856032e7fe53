package dev.outrigger.netty;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A host that gets a fault right after its start, and runs until it is killed. It prints {@code port} and its port.
 *
 * <pre>FaultyHost deadlock|leak|large-leak|descriptors|no-descriptors|busy PORT DIRECTORY</pre>
 *
 * <p>The leaks and {@code busy} are made for {@code -Xmx64m}. {@code descriptors} leaves 20 free, so lower the limit to 1,000 or so.
 */
public final class FaultyHost {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Lets the checks load their classes before the heap is full. The JVM never initializes a class again that has lacked memory. */
    private static final long LEAK_DELAY_NANOS = TimeUnit.SECONDS.toNanos(8);

    private static final List<InputStream> FILES = new ArrayList<>();

    /** Keeps the compiler from leaving an allocation out. */
    @SuppressWarnings("unused")
    private static volatile @Nullable Object garbage;

    /** What leaks. Larger objects would leave gaps in the heap, and smaller ones would make each collection slow. */
    private record Session(byte[] state, @Nullable Session next) {}

    private FaultyHost() {}

    public static void main(String[] arguments) throws IOException {
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", Integer.parseInt(arguments[1]))
                .drainDelay(Duration.ZERO)
                .enableDiagnostics()
                .runFile(Path.of(arguments[2]))
                .start();
        System.out.println("port " + sidecar.address().getPort());
        cause(arguments[0]);
        while (true) {
            LockSupport.park();
        }
    }

    static void cause(String fault) throws IOException {
        switch (fault) {
            case "deadlock" -> deadlock();
            case "leak" -> leak();
            case "large-leak" -> leakLargeObjects();
            case "descriptors" -> useDescriptors(20);
            case "no-descriptors" -> useDescriptors(0);
            case "busy" -> work();
            default -> throw new IllegalArgumentException(fault);
        }
    }

    private static void deadlock() {
        Object index = new Object();
        ReentrantLock log = new ReentrantLock();
        Phaser bothLocked = new Phaser(2);
        new Thread(() -> flush(index, log, bothLocked), "flusher").start();
        new Thread(() -> compact(index, log, bothLocked), "compactor").start();
    }

    private static void flush(Object index, ReentrantLock log, Phaser bothLocked) {
        synchronized (index) {
            bothLocked.arriveAndAwaitAdvance();
            log.lock();
            log.unlock();
        }
    }

    private static void compact(Object index, ReentrantLock log, Phaser bothLocked) {
        log.lock();
        try {
            bothLocked.arriveAndAwaitAdvance();
            synchronized (index) {
                garbage = index;
            }
        } finally {
            log.unlock();
        }
    }

    /**
     * Leaks 4 MiB a second until the heap is nearly full, and then slowly: if it filled the rest at once, Shenandoah of Java 17 would stall
     * all threads for good. At each {@link OutOfMemoryError} it gives 2 MiB back, as a failed request would. After the first, it only works.
     */
    private static void leak() {
        LockSupport.parkNanos(LEAK_DELAY_NANOS);
        Session sessions = null;
        boolean leaks = true;
        for (int tick = 0; true; tick++) {
            try {
                for (int i = 0; i < (tick < 135 ? 400 : 2) && leaks; i++) {
                    sessions = new Session(new byte[1_000], sessions);
                }
                makeGarbage(100);
            } catch (OutOfMemoryError e) {
                leaks = false;
                for (int i = 0; i < 2_000 && sessions != null; i++) {
                    sessions = sessions.next();
                }
            }
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    /** Leaks arrays that leave a quarter of each region of G1 empty, and goes on after each {@link OutOfMemoryError}. */
    private static void leakLargeObjects() {
        LockSupport.parkNanos(LEAK_DELAY_NANOS);
        Session sessions = null;
        while (true) {
            try {
                sessions = new Session(new byte[400_000], sessions);
            } catch (OutOfMemoryError e) {
                for (int i = 0; i < 4 && sessions != null; i++) {
                    sessions = sessions.next();
                }
            }
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    /** Keeps half of the heap alive, and replaces that in about 30 s, so that the old generation fills with garbage again and again. */
    private static void work() {
        byte[][] cache = new byte[30_000][];
        for (int i = 0; i < cache.length; i++) {
            cache[i] = new byte[1_000];
        }
        for (int tick = 0; true; tick++) {
            for (int i = 0; i < 100; i++) {
                cache[(tick * 100 + i) % cache.length] = new byte[1_000];
            }
            makeGarbage(500);
            if (tick % 10 == 0) {
                garbage = new byte[1_500_000]; // G1 and Shenandoah give such an array regions of its own.
            }
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    private static void makeGarbage(int kibibytes) {
        for (int i = 0; i < kibibytes; i++) {
            garbage = new byte[1_000];
        }
    }

    private static void useDescriptors(int left) throws IOException {
        try {
            while (true) {
                FILES.add(new FileInputStream("/dev/null"));
            }
        } catch (IOException e) {
            for (int i = 0; i < left; i++) {
                FILES.remove(FILES.size() - 1).close();
            }
        }
    }
}
