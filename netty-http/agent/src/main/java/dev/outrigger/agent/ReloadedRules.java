package dev.outrigger.agent;

import dev.outrigger.metrics.JmxRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The rules that a file of jmx_exporter has now. Each call looks at the file, so it may block. For any thread. */
final class ReloadedRules implements Supplier<JmxRules> {

    private static final JmxRules NONE =
            JmxRules.builder().excludeObjectNames("*:*").build();

    private final Path path;
    private final boolean namesOf020;
    private final LongSupplier nanos;
    private final Consumer<String> log;
    private final long startNanos;
    private final String httpServer;
    private final boolean excludeJvmMetrics;
    private final AtomicLong successes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    // Guarded by this.
    private ExporterFile file;
    private byte[] content;
    private Optional<String> version;
    private String loggedFault = "";

    /** A file as it is at the start, when others read its document too. */
    static final class First {

        private final Path path;
        private final Optional<String> version;
        private final byte[] content;
        private final YamlDocument document;

        /** Throws an {@link ExporterFileException} if the file cannot be read or parsed. */
        First(Path path) {
            this.path = path;
            version = version(path); // Before the content, so that no change is missed.
            content = YamlDocument.contentOf(path);
            document = new YamlDocument(path.toString(), content);
        }

        YamlDocument document() {
            return document;
        }
    }

    /**
     * Reads the first rules, and logs the warnings of the whole document.
     *
     * @throws ExporterFileException if the file cannot be used
     */
    ReloadedRules(First first, boolean namesOf020, LongSupplier nanos, Consumer<String> log) {
        this.namesOf020 = namesOf020;
        this.nanos = nanos;
        this.log = log;
        path = first.path;
        version = first.version;
        content = first.content;
        startNanos = nanos.getAsLong();
        file = ExporterFile.read(first.document.root(), namesOf020);
        httpServer = first.document.root().source("httpServer");
        excludeJvmMetrics = file.excludeJvmMetrics();
        first.document.warnings().forEach(log);
    }

    /** Returns the same instance until the content of the file changes, and rules that read nothing during the start delay. */
    @Override
    public synchronized JmxRules get() {
        Optional<String> current = version(path);
        if (current.isPresent() && !current.equals(version)) {
            try {
                reload();
                version = current;
                loggedFault = "";
                successes.incrementAndGet();
            } catch (ExporterFileException e) {
                // Each scrape counts, as in the exporter, so that an alert on the rate lasts as long as the fault.
                failures.incrementAndGet();
                logOnce(Launcher.describe(e));
            }
        } else if (current.isEmpty() && version.isPresent()) {
            logOnce(path + ": The file is gone. Put it back; no restart is needed.");
        }
        return Duration.ofNanos(nanos.getAsLong() - startNanos).compareTo(file.startDelay()) < 0 ? NONE : file.rules();
    }

    long successes() {
        return successes.get();
    }

    long failures() {
        return failures.get();
    }

    /** Returns what the file said at the start. */
    boolean excludeJvmMetrics() {
        return excludeJvmMetrics;
    }

    /**
     * Returns what changes with the file, or nothing for a missing file or a pipe. A newer time is not enough: a restored file has an older one,
     * and Kubernetes swaps a link.
     */
    private static Optional<String> version(Path path) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return attributes.isRegularFile()
                    ? Optional.of(attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey())
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void reload() {
        byte[] changed = YamlDocument.contentOf(path);
        if (Arrays.equals(changed, content)) {
            return;
        }
        YamlDocument document = new YamlDocument(path.toString(), changed);
        if (document.isBlank()) {
            // Most likely somebody is writing it. As an empty file it would serve all MBeans under other names.
            throw new ExporterFileException(path + ":1", "The file has no keys. To serve all MBeans, write {}.");
        }
        YamlMapping root = document.root();
        file = ExporterFile.read(root, namesOf020);
        content = changed;
        if (!root.source("httpServer").equals(httpServer)) {
            root.warn(
                    "httpServer",
                    "The change of 'httpServer' has no effect until you restart the process, except that it replaces or revokes a password.");
        }
        if (file.excludeJvmMetrics() != excludeJvmMetrics) {
            root.warn(
                    "excludeJvmMetrics",
                    "The series jvm_* and process_* follow 'excludeJvmMetrics' only after a restart.");
        }
        document.warnings().forEach(log);
        Agent.LOG.info("Reloaded {}", path);
    }

    private void logOnce(String fault) {
        if (!fault.equals(loggedFault)) {
            loggedFault = fault;
            log.accept("The previous rules stay in use. " + fault);
        }
    }
}
