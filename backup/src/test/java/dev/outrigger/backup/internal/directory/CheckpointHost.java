package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;

import dev.outrigger.backup.directory.BuilderSettings;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A host whose engine writes checkpoints, with a clock and a volume that the test controls. */
final class CheckpointHost implements AutoCloseable {

    static final long VOLUME_BYTES = 1_000_000;

    final TestHost host;
    final Path live;
    final AtomicLong nanos = new AtomicLong();
    final AtomicLong freeBytes = new AtomicLong(VOLUME_BYTES);
    final AtomicInteger calls = new AtomicInteger();
    final DirectoryTablesBuilder settings;

    private final List<DirectoryTables> opened = new ArrayList<>();
    private volatile DirectoryTables.Checkpoint action = (table, copy) -> {};

    CheckpointHost(Path directory) throws IOException {
        host = new TestHost(directory.toRealPath().resolve("data"));
        live = host.root.resolve("orders");
        host.write("orders/rows", "live");
        settings = host.builder().checkpoint((table, copy) -> {
            calls.incrementAndGet();
            action.write(table, copy);
        });
        BuilderSettings.of(settings).nanoTime = nanos::get;
        BuilderSettings.of(settings).volume = path -> new Volume(path, freeBytes);
    }

    DirectoryTables open(DirectoryTables.Checkpoint newAction) throws IOException {
        action = newAction;
        opened.add(settings.open());
        return opened.get(opened.size() - 1);
    }

    /** Links all files of the table. */
    void link(TableName table, Path copy) throws IOException {
        Files.createDirectory(copy);
        try (Stream<Path> files = Files.list(host.root.resolve(table.value()))) {
            for (Path file : files.toList()) {
                Files.createLink(copy.resolve(file.getFileName()), file);
            }
        }
    }

    static Map<String, String> backUp(DirectoryTables tables) throws Exception {
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            return TestHost.read(snapshot);
        }
    }

    static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("outrigger-checkpoint"))
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (DirectoryTables tables : opened) {
            tables.close();
        }
    }

    private static final class Volume extends File {

        private static final long serialVersionUID = 1L;

        private final AtomicLong freeBytes;

        Volume(Path path, AtomicLong freeBytes) {
            super(path.toString());
            this.freeBytes = freeBytes;
        }

        @Override
        public long getTotalSpace() {
            return VOLUME_BYTES;
        }

        @Override
        public long getUsableSpace() {
            return freeBytes.get();
        }
    }
}
