package dev.outrigger.example.bench.watched;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** An idle node with many waiting threads and a run file. Prints its port, and ends with its input. */
public final class ThreadedNode {

    private static final int STACK_DEPTH = 20;
    private static final BlockingQueue<Object> WORK = new LinkedBlockingQueue<>();

    private ThreadedNode() {}

    /** The arguments are whether it has the checks of the JVM, the number of threads, and the directory of the run file. */
    public static void main(String[] arguments) throws IOException {
        for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
            boolean onMonitor = i % 4 == 0;
            Thread.ofPlatform().name("engine-" + i).daemon().start(() -> awaitWork(onMonitor, STACK_DEPTH));
        }
        OpsSidecarBuilder builder =
                OpsSidecar.builder("threaded").listen("127.0.0.1", 0).runFile(Path.of(arguments[2]));
        if (!Boolean.parseBoolean(arguments[0])) {
            builder.withoutJvmChecks();
        }
        System.out.println(builder.start().address().getPort());
        System.in.readAllBytes();
        System.exit(0);
    }

    private static void awaitWork(boolean onMonitor, int depth) {
        try {
            if (depth > 0) {
                awaitWork(onMonitor, depth - 1);
            } else if (onMonitor) {
                Thread.currentThread().join();
            } else {
                WORK.take();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
