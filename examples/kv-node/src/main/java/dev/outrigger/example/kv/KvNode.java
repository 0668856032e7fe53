package dev.outrigger.example.kv;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.secrets.SecretStoreException;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The main class of kv-node: runs a node until the process is stopped.
 *
 * <p>If an option is wrong, the process ends with status 2; if the node cannot start, with status 1. One line on standard error gives the
 * reason.
 */
public final class KvNode {

    private static final int EXIT_START_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    private final Node node;
    private final CountDownLatch stopRequested = new CountDownLatch(1);

    private KvNode(Options options) {
        this.node = new Node(options);
    }

    /** Blocks until the process ends: {@code exec:java} ends when the main method returns. */
    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).contains("--help")) {
            System.out.print(Options.HELP);
            return;
        }
        try {
            Options options =
                    Options.parse(Settings.fromEnvironment(System.getenv(), List.of(BackupWriter.SETTING)), arguments);
            setLogDirectory(options.data());
            new KvNode(options).run();
        } catch (UsageException
                | IllegalArgumentException e) { // one option is invalid, or several contradict each other
            exit(EXIT_USAGE, e);
        } catch (IOException | StoreException | SecretStoreException | SidecarStartException e) {
            exit(EXIT_START_FAILED, e);
        }
    }

    /** Sets the directory of the log files for {@code logback.xml}. Called before the first log message. */
    private static void setLogDirectory(Path data) {
        System.setProperty("kv.logs", data.toAbsolutePath().resolve("logs").toString());
    }

    private void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "kv-shutdown"));
        try {
            System.out.print(StartupMessage.of(node.start()));
        } catch (StoreException e) {
            if (stopRequested.getCount() > 0) {
                throw e;
            } // else the node was stopped while it started, which is no failure
        }
        new CountDownLatch(1).await(); // the process ends when the shutdown hook returns
    }

    private void stop() {
        stopRequested.countDown();
        node.close();
    }

    private static void exit(int status, Exception e) {
        System.err.println("kv-node: " + e.getMessage());
        System.exit(status);
    }
}
