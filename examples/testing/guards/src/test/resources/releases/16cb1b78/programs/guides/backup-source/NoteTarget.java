import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.spi.*;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;

record NoteTarget(Path tables, StagingDirectory staging, Object lock) implements RestoreTarget {

    static NoteTarget open(Path data, Object lock) {
        return new NoteTarget(data.resolve("tables"), new StagingDirectory(data.resolve("staging")), lock);
    }

    public boolean exists(TableName table) {
        return Files.exists(tables.resolve(table.encoded()));
    }

    public long usableBytes() throws IOException {
        return Files.getFileStore(tables).getUsableSpace();
    }

    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return staging.stage(restore, table, shard);
    }

    public void commit(StagedTable staged) throws IOException, TableExistsException {
        synchronized (lock) {
            if (isInPlace(staged.restore(), staged.table())) {
                return;
            }
            if (!staged.replaces() && exists(staged.table())) {
                throw new TableExistsException(staged.table());
            }
            List<String> lines = read(staged);
            lines.set(0, staged.restore().value()); // One rename replaces the notes and records the restore.
            Path next = Files.write(staging.table(staged.restore(), staged.table()).resolve("next"), lines);
            force(next);
            Files.move(next, tables.resolve(staged.table().encoded()), StandardCopyOption.ATOMIC_MOVE);
            force(tables);
        }
    }

    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        force(tables); // The last commit may have crashed right after its rename.
        return exists(table) && Files.readAllLines(tables.resolve(table.encoded())).get(0).equals(restore.value());
    }

    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws IOException {
        return Optional.of(Map.of(0, String.valueOf(read(staged).size() - 1)));
    }

    public void drop(RestoreId restore, TableName table) throws IOException {
        abort(restore, table); // The rename has removed the old table.
    }

    public void abort(RestoreId restore, TableName table) throws IOException {
        staging.remove(restore, table);
    }

    public Set<Staging> staged() throws IOException {
        return staging.list();
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private static List<String> read(StagedTable staged) throws IOException {
        return new ArrayList<>(Files.readAllLines(staged.shards().get(0).directory().resolve("notes.txt")));
    }
}
