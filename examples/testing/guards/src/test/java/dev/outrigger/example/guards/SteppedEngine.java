package dev.outrigger.example.guards;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;

/** An engine with one open file per table. Each close, copy and open waits until the test says how it ends. */
final class SteppedEngine {

    /** What has used the engine while it was closed, or has copied it after a close action that threw. */
    final Set<String> violations = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final Layout layout;
    private final LongSupplier nanoTime;
    private final Map<String, FileChannel> files = new ConcurrentHashMap<>();
    private final Set<String> closed = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
    private volatile long closedAt;
    private volatile boolean hasCloseThrown;
    private volatile boolean waits = true;

    SteppedEngine(Path root, Layout layout, LongSupplier nanoTime) {
        this.root = root;
        this.layout = layout;
        this.nanoTime = nanoTime;
    }

    enum Layout {
        ONE_DIRECTORY("data"),
        ONE_OF_ITS_TABLES("orders"),
        TWO_TABLES("orders", "users");

        private final String names;

        Layout(String... names) {
            this.names = String.join(",", names);
        }

        List<String> tables() {
            return List.of(names.split(",", -1));
        }
    }

    enum Kind {
        CLOSE,
        COPY,
        OPEN
    }

    enum End {
        RETURNS,
        /** The table is closed afterwards. */
        THROWS,
        /** A close action throws, and the table goes on working. */
        REFUSES
    }

    record Step(Kind kind, long beganAt, CompletableFuture<End> end) {}

    DirectoryTables start() throws IOException {
        DirectoryTables tables = (layout == Layout.ONE_DIRECTORY
                        ? DirectoryTables.oneTable(root.resolve("data"), this::close, this::open)
                        : DirectoryTables.builder(Files.createDirectories(root), this::close, this::open))
                .fingerprint(this::copy)
                .open();
        for (String table : layout.tables()) {
            Files.writeString(Files.createDirectories(root.resolve(table)).resolve("file"), "one");
            openFile(table);
        }
        return tables;
    }

    /** Stands for any use of the engine that does not look whether it is open. */
    <T> T ask(String caller, T answer) {
        if (isClosed()) {
            violations.add(caller);
        }
        return answer;
    }

    boolean isClosed() {
        return closed.size() == layout.tables().size();
    }

    boolean hasClosedTable() {
        return !closed.isEmpty();
    }

    long closedAt() {
        return closedAt;
    }

    Optional<Step> nextStep() {
        return Optional.ofNullable(steps.poll());
    }

    /** Lets all steps return at once from now on. */
    void release() {
        waits = false;
        steps.forEach(step -> step.end.complete(End.RETURNS));
    }

    void stop() throws IOException {
        closed.addAll(layout.tables());
        for (FileChannel file : files.values()) {
            file.close();
        }
    }

    private void close(TableName table) throws Exception {
        boolean wasOpen = closed.add(table.value());
        if (wasOpen) {
            closedAt = nanoTime.getAsLong();
        }
        End end = step(Kind.CLOSE);
        hasCloseThrown = end != End.RETURNS;
        if (end == End.REFUSES && wasOpen) {
            closed.remove(table.value());
        } else {
            files.get(table.value()).close();
        }
        if (hasCloseThrown) {
            throw new IOException("the close action throws");
        }
    }

    private String copy(Path directory) throws Exception {
        if (hasClosedTable()) { // Otherwise this is a test restore.
            if (hasCloseThrown) {
                violations.add("copy");
            }
            step(Kind.COPY);
        }
        return "same";
    }

    private void open(TableName table) throws Exception {
        if (!closed.contains(table.value())) {
            violations.add("second instance");
        }
        if (step(Kind.OPEN) != End.RETURNS) {
            throw new IOException("the open action throws");
        }
        openFile(table.value());
        closed.remove(table.value());
    }

    private void openFile(String table) throws IOException {
        files.put(table, FileChannel.open(root.resolve(table).resolve("file"), WRITE, CREATE));
    }

    private End step(Kind kind) throws Exception {
        Step step = new Step(kind, nanoTime.getAsLong(), new CompletableFuture<>());
        steps.add(step);
        return waits ? step.end.get() : End.RETURNS;
    }
}
