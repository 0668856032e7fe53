package dev.outrigger.example.raft;

import dev.outrigger.example.kv.UsageException;
import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The main class of raft-kv: runs nodes until the process is stopped.
 *
 * <p>If an option is wrong, the process ends with status 2; if a node cannot start, with status 1. One line on standard error gives the
 * reason.
 */
public final class RaftKv {

    private static final int EXIT_START_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    /** gRPC logs with {@code java.util.logging}. The field keeps the logger and its level from being garbage collected. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    private final Options options;
    private final LocalNodes nodes;
    private final CountDownLatch stopRequested = new CountDownLatch(1);

    private RaftKv(Options options) {
        this.options = options;
        this.nodes = new LocalNodes(options);
    }

    /** Blocks until the process ends: {@code exec:java} ends when the main method returns. */
    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).contains("--help")) {
            System.out.print(Options.HELP);
            return;
        }
        try {
            Options options = Options.parse(Settings.fromEnvironment(System.getenv()), arguments);
            configureLogging(options.node().map(options.data()::resolve).orElse(options.data()));
            new RaftKv(options).run();
        } catch (UsageException
                | IllegalArgumentException e) { // one option is invalid, or several contradict each other
            exit(EXIT_USAGE, e);
        } catch (IOException | StoreException | SidecarStartException e) {
            exit(EXIT_START_FAILED, e);
        }
    }

    /** Sets the directory of the log files and suppresses log events of gRPC. Called before the first log message. */
    private static void configureLogging(Path data) {
        System.setProperty("raft.logs", data.toAbsolutePath().resolve("logs").toString());
        GRPC_LOGGER.setLevel(Level.WARNING);
    }

    private void run() throws IOException, InterruptedException {
        if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            throw new IOException(
                    "Cannot run on Windows, where Java cannot force the directories of a replica to the disk."
                            + " Run this example on Linux, or try kv-node.");
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "raft-shutdown"));
        try {
            nodes.start();
            System.out.print(StartupMessage.of(options));
        } catch (StoreException e) {
            if (stopRequested.getCount() > 0) {
                throw e;
            } // else the node was stopped while it started, which is no failure
        }
        new CountDownLatch(1).await(); // the process ends when the shutdown hook returns
    }

    private void stop() {
        stopRequested.countDown();
        nodes.close();
    }

    private static void exit(int status, Exception e) {
        System.err.println("raft-kv: " + e.getMessage());
        System.exit(status);
    }
}
