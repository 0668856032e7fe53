import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.spi.*;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;

/** The first line of a table holds the id of the last restore, if any. Each further line is a note. */
record NoteStore(Path data) implements BackupSource {

    static NoteStore open(Path data) throws IOException {
        Files.createDirectories(data.resolve("tables"));
        try (var leftByACrash = Files.list(Files.createDirectories(data.resolve("snapshots")))) {
            for (Path link : leftByACrash.toList()) {
                Files.delete(link);
            }
        }
        return new NoteStore(data);
    }

    static OpsSidecar startSidecar(NoteStore store, RestoreTarget target, String root, int port) throws IOException {
        Backups backups = Backups.builder("node-1", "notes", "1.0", store, target, store.data.resolve("ops"))
                .root(root)
                .startedEmpty(store.tables().isEmpty())
                .open();
        return OpsSidecar.builder("node-1").listen("127.0.0.1", port).install(backups).start();
    }

    synchronized void add(TableName table, String note) throws IOException {
        Path file = data.resolve("tables").resolve(table.encoded());
        Path next = Files.writeString(data.resolve("next"), (Files.exists(file) ? Files.readString(file) : "\n") + note + "\n");
        try (FileChannel content = FileChannel.open(next); FileChannel directory = FileChannel.open(file.getParent())) {
            content.force(true);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            directory.force(true);
        }
    }

    @Override
    public List<TableName> tables() throws IOException {
        try (var files = Files.list(data.resolve("tables"))) {
            return files.map(file -> new TableName(URLDecoder.decode(file.getFileName().toString(), UTF_8))).toList();
        }
    }

    @Override
    public synchronized Optional<TableSnapshot> snapshot(TableName table) throws IOException {
        Path file = data.resolve("tables").resolve(table.encoded());
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String notes = String.valueOf(Files.readAllLines(file).size() - 1);
        // No write changes a file in place, so a hard link keeps this version.
        Path link = Files.createLink(data.resolve("snapshots").resolve(UUID.randomUUID().toString()), file);
        Shard shard = new Shard(ShardDescription.of(0).withFingerprint(notes), List.of(ShardFile.of("notes.txt", link)));
        return Optional.of(new Snapshot(TableDescription.NONE, List.of(shard), link));
    }

    record Shard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}

    record Snapshot(TableDescription description, List<ShardSnapshot> shards, Path link) implements TableSnapshot {
        @Override
        public void close() throws IOException {
            Files.delete(link);
        }
    }
}
