package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** An archive in memory, with its summary. */
record TestArchive(byte[] bytes, ArchiveSummary expected) {

    static final ArchiveHeader HEADER = new ArchiveHeader(
            "test-node",
            "1.2.3",
            Instant.parse("2026-11-21T10:15:30.123Z"),
            "node-1",
            new TableName("orders"),
            new ShardDescription(7, Optional.of(new ShardDescription.Range("a", "m")), 4711, 3).withName("orders-7"));

    static TestArchive of(ShardFile... files) throws Exception {
        return of(Compression.DEFAULT, files);
    }

    static TestArchive of(Compression compression, ShardFile... files) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ArchiveSummary summary = new ShardArchiveWriter(compression, Recipients.NONE, TransferControl.NONE)
                .write(out, HEADER, List.of(files), KnownFileSkipping.NONE);
        return new TestArchive(out.toByteArray(), summary);
    }

    /** Returns a file whose content is in memory. */
    static ShardFile file(String path, byte[] content) {
        return new ShardFile(path, content.length, () -> new ByteArrayInputStream(content));
    }

    /** Returns a file with content that compresses a little. */
    static ShardFile file(String path, int length) {
        byte[] content = new byte[length];
        int salt = path.hashCode();
        for (int i = 0; i < length; i++) {
            content[i] = (byte) ((i * 31) ^ (i >> 7) ^ salt);
        }
        return file(path, content);
    }

    TestArchive withBytes(byte[] other) {
        return new TestArchive(other, expected);
    }

    TestArchive truncated(int length) {
        return withBytes(Arrays.copyOf(bytes, length));
    }

    ArchiveHeader extract(Path directory) throws IOException, InterruptedException {
        return read(ArchiveDestination.directory(directory));
    }

    ArchiveHeader verify() throws IOException, InterruptedException {
        return read(ArchiveDestination.discarding());
    }

    ArchiveHeader read(ArchiveDestination destination) throws IOException, InterruptedException {
        return ShardArchiveReader.read(
                new ByteArrayInputStream(bytes), stored -> stored, expected, destination, TransferControl.NONE);
    }
}
