package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveOutput;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CompressedOutput;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import dev.outrigger.backup.internal.format.archive.tar.TarHeader;
import dev.outrigger.backup.internal.format.archive.tar.TarSink;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;

/**
 * Writes the files of one shard into an archive.
 *
 * <p>Reads each file at most once. Files are sorted by the bytes of their names, and have no times, owners or modes, so equal files give an equal
 * tar. The memory does not depend on the files: the list of a few thousand of them, one chunk of data, and the memory of the
 * {@link Compression}. If the given list is not sorted, it is copied.
 *
 * <p>Immutable: one writer may write several archives at once.
 */
public final class ShardArchiveWriter {

    /** A list of files ends once it has reached this number of characters, which is about 7,000 files. */
    private static final int LIST_CHARACTERS = 1 << 19;

    private static final int CHARACTERS_WITHOUT_NAME = 40;

    /** Two blocks of a PAX header, the header, the padding, and what the lists of files and checksums have about a file. */
    private static final int MAX_BYTES_PER_FILE = 5 * TarHeader.BYTES;

    /** A name is in a list and in a header. A character has up to three bytes. */
    private static final int MAX_BYTES_PER_CHARACTER = 2 * 3;

    /** The headers and the padding of the archive's own entries, the end of the tar, and the header of age. */
    private static final long MAX_BYTES_OF_FRAME = 64 << 10;

    /** Compression and encryption enlarge incompressible data by less than its length divided by this number. */
    private static final int COMPRESSION_OVERHEAD = 128;

    private final Compression compression;
    private final Recipients recipients;
    private final TransferControl transferControl;

    /** @param transferControl called before each chunk is read, and with the number of bytes of files that were written */
    public ShardArchiveWriter(Compression compression, Recipients recipients, TransferControl transferControl) {
        this.recipients = recipients;
        this.compression = compression;
        this.transferControl = transferControl;
    }

    /** Returns the greatest length that the archive of some files can have in bytes. Most are much shorter, because they are compressed. */
    public static long maxBytes(ArchiveHeader header, List<ShardFile> files) {
        long raw = MAX_BYTES_OF_FRAME + new HeaderDocument(header, List.of(), false).encode().length;
        for (ShardFile file : files) {
            raw += file.bytes() + MAX_BYTES_PER_FILE + (long) file.path().length() * MAX_BYTES_PER_CHARACTER;
        }
        for (String directory : header.emptyDirectories().paths()) {
            raw += MAX_BYTES_PER_FILE + (long) directory.length() * MAX_BYTES_PER_CHARACTER;
        }
        return raw + raw / COMPRESSION_OVERHEAD;
    }

    /**
     * Writes an archive. Flushes the stream, and leaves it open. After a failure, the caller discards the stream's content.
     *
     * @param files in any order; each path once
     * @param skipping is told of each file; must not skip any here, since it has no access to the tar
     * @return the lengths and hashes of the archive
     * @throws TableException if a path is malformed, or occurs twice, or is both a file and a directory
     * @throws ChangedFileException if the length of a file is not the reported one
     * @throws IOException if a file cannot be read, or the stream cannot be written
     * @throws InterruptedException if the thread was interrupted
     * @throws CancellationException if the transfer was canceled
     */
    public ArchiveSummary write(
            OutputStream out, ArchiveHeader header, List<ShardFile> files, KnownFileSkipping skipping)
            throws IOException, InterruptedException {
        try (CompressedOutput sink = new CompressedOutput(out, compression, recipients, tarBytes(files))) {
            return write(sink, header, files, skipping);
        }
    }

    /** Writes the same tar to a sink that compresses it in its own way. */
    public ArchiveSummary write(TarSink sink, ArchiveHeader header, List<ShardFile> files, KnownFileSkipping skipping)
            throws IOException, InterruptedException {
        try {
            return writeSorted(sink, header, sortByName(files), skipping);
        } catch (ClosedByInterruptException e) {
            throw TransferControl.interruption(e);
        }
    }

    private static List<ShardFile> sortByName(List<ShardFile> files) throws TableException {
        List<ShardFile> sorted = files;
        if (!isSorted(files)) {
            sorted = new ArrayList<>(files);
            sorted.sort((one, other) -> EntryName.compare(one.path(), other.path()));
        }
        EntryNameCheck names = new EntryNameCheck();
        try {
            for (ShardFile file : sorted) {
                names.add(new EntryName(file.path()));
            }
        } catch (IllegalArgumentException e) {
            throw new TableException(
                    "A backup cannot store a file of the table: " + e.getMessage()
                            + ". Rename the file, or have the application leave it out of backups.",
                    e);
        }
        return sorted;
    }

    private static boolean isSorted(List<ShardFile> files) {
        String last = "";
        for (ShardFile file : files) {
            if (EntryName.compare(last, file.path()) > 0) {
                return false;
            }
            last = file.path();
        }
        return true;
    }

    private ArchiveSummary writeSorted(
            TarSink sink, ArchiveHeader header, List<ShardFile> files, KnownFileSkipping skipping)
            throws IOException, InterruptedException {
        SnapshotFileReader reading = new SnapshotFileReader(transferControl, longest(files));
        Iterator<ShardFile> rest = files.iterator();
        ArchiveOutput archive = new ArchiveOutput(sink);
        List<ShardFile> group = nextGroup(rest);
        byte[] first = new HeaderDocument(header, list(group), rest.hasNext()).encode();
        archive.writeMetadataEntry(HeaderDocument.ENTRY_NAME, first);
        for (String directory : header.emptyDirectories().paths()) {
            archive.writeDirectory(directory); // So that tar creates it too.
        }
        sink.separate();
        FileListChecksums checksums = writeFiles(archive, reading, group, skipping);
        while (rest.hasNext()) {
            archive.writeMetadataEntry(FileListChecksums.ENTRY_NAME, checksums.encode());
            group = nextGroup(rest);
            archive.writeMetadataEntry(FileList.ENTRY_NAME, FileList.encode(list(group)));
            checksums = writeFiles(archive, reading, group, skipping);
        }
        sink.separate();
        archive.writeMetadataEntry(FileListChecksums.ENTRY_NAME, checksums.encode());
        return archive.finish(files.size());
    }

    /** Returns the files of the next list, so that no list needs much memory. It depends only on the names: equal files give an equal archive. */
    private static List<ShardFile> nextGroup(Iterator<ShardFile> files) {
        List<ShardFile> group = new ArrayList<>();
        int characters = 0;
        while (files.hasNext() && characters < LIST_CHARACTERS) {
            ShardFile file = files.next();
            group.add(file);
            characters += CHARACTERS_WITHOUT_NAME + file.path().length();
        }
        return group;
    }

    private static long longest(List<ShardFile> files) {
        return files.stream().mapToLong(ShardFile::bytes).max().orElse(0);
    }

    /** Estimates the length of the tar. */
    public static long tarBytes(List<ShardFile> files) {
        return files.stream()
                .mapToLong(file -> file.bytes() + 4L * TarHeader.BYTES)
                .reduce(8L * TarHeader.BYTES, (one, other) -> Math.min(one + other, 1L << 40));
    }

    private static List<ArchivedFile> list(List<ShardFile> group) {
        return group.stream()
                .map(file -> new ArchivedFile(new EntryName(file.path()), file.bytes()))
                .toList();
    }

    /** Writes the files of a group, and returns their checksums. */
    private FileListChecksums writeFiles(
            ArchiveOutput archive, SnapshotFileReader reading, List<ShardFile> group, KnownFileSkipping skipping)
            throws IOException, InterruptedException {
        FileListChecksums checksums = new FileListChecksums(group.size());
        for (int i = 0; i < group.size(); i++) {
            checksums.set(i, writeFile(archive, reading, group.get(i), skipping));
        }
        return checksums;
    }

    /** Writes a file, and returns its checksum. */
    private int writeFile(ArchiveOutput archive, SnapshotFileReader reading, ShardFile file, KnownFileSkipping skipping)
            throws IOException, InterruptedException {
        archive.beginFile(file.path(), file.bytes());
        OptionalInt skipped = skipping.trySkip(file);
        if (skipped.isPresent()) {
            archive.endSkippedFile(file.bytes());
            return skipped.getAsInt();
        }
        int crc = reading.read(file, (buffer, length) -> {
            archive.write(buffer, length);
            transferControl.reportTransferred(length);
        });
        skipping.wasRead(file, crc);
        archive.endFile(file.bytes());
        return crc;
    }
}
