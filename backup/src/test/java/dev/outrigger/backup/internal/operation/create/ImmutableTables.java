package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A host whose files are in memory, and that notes which of them are opened. Changed only between backups. */
final class ImmutableTables implements BackupSource {

    private static final int END_BYTES = 16;

    final Random random = Seeds.newRandom();

    private final Map<TableName, Map<Integer, Map<String, File>>> tables = new TreeMap<>();
    private final List<String> opened = new ArrayList<>(); // guarded by this
    private long inodes;

    /** A file as the disk has it. */
    static final class File {

        byte[] content;
        long device = 1;
        long inode;
        long modified = 1;
        boolean isDeclared = true;
        boolean isAtRest = true;
        boolean hasIdentity = true;
        Runnable whenOpened = () -> {};

        File(byte[] content, long inode) {
            this.content = content;
            this.inode = inode;
        }

        /** Changes the content, and nothing of the identity. */
        void rot() {
            content[content.length / 2]++;
        }
    }

    File add(String path, int bytes) {
        return add("t", 0, path, bytes);
    }

    File add(String table, int shard, String path, int bytes) {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        File file = new File(content, ++inodes);
        files(table, shard).put(path, file);
        return file;
    }

    Map<String, File> files(String table, int shard) {
        return tables.computeIfAbsent(new TableName(table), any -> new TreeMap<>())
                .computeIfAbsent(shard, any -> new TreeMap<>());
    }

    Set<Integer> shards(TableName table) {
        return tables.get(table).keySet();
    }

    void drop(String table) {
        tables.remove(new TableName(table));
    }

    /** Returns the hash of each file by its path. */
    Map<String, String> contents(TableName table, int shard) {
        Map<String, String> contents = new TreeMap<>();
        files(table.value(), shard).forEach((path, file) -> contents.put(path, hash(file.content)));
        return contents;
    }

    static String hash(byte[] content) {
        return Sha256.of(content).hex();
    }

    synchronized List<String> opened() {
        return List.copyOf(opened);
    }

    synchronized void clearOpened() {
        opened.clear();
    }

    private synchronized InputStream open(String path, File file) {
        int bytes = file.content.length;
        opened.add(path);
        file.whenOpened.run();
        return new ByteArrayInputStream(file.content, 0, bytes);
    }

    @Override
    public List<TableName> tables() {
        return List.copyOf(tables.keySet());
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) {
        List<ShardSnapshot> shards = new ArrayList<>();
        tables.get(table).forEach((id, files) -> {
            List<ShardFile> listed = new ArrayList<>();
            files.forEach((path, file) -> listed.add(new ShardFile(
                    path, file.content.length, file.isDeclared ? new Declared(path, file) : () -> open(path, file))));
            shards.add(new Shard(ShardDescription.of(id), listed));
        });
        return Optional.of(new Snapshot(shards));
    }

    private final class Declared implements ShardFile.Opener, ImmutableFile {

        private final String path;
        private final File file;

        Declared(String path, File file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public InputStream open() {
            return ImmutableTables.this.open(path, file);
        }

        @Override
        public Optional<FileIdentity> identity() throws IOException {
            if (!file.hasIdentity) {
                throw new IOException("no attributes");
            }
            int bytes = file.content.length;
            long ends = 31L * Arrays.hashCode(Arrays.copyOf(file.content, END_BYTES))
                    + Arrays.hashCode(Arrays.copyOfRange(file.content, bytes - END_BYTES, bytes));
            return Optional.of(new FileIdentity(file.device, file.inode, bytes, file.modified, ends));
        }

        @Override
        public boolean isAtRest(FileIdentity identity, IdleFileCheck survey) {
            return file.isAtRest;
        }
    }

    private record Shard(ShardDescription description, List<ShardFile> files) implements ShardSnapshot {}

    private record Snapshot(List<ShardSnapshot> shards) implements TableSnapshot {

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public void close() {}
    }
}
