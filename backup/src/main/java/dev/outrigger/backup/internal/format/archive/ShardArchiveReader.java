package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveInput;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CompressedInput;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import dev.outrigger.backup.internal.format.archive.tar.SingleFileInput;
import dev.outrigger.backup.internal.format.archive.tar.TarEntry;
import dev.outrigger.backup.internal.format.archive.tar.TarHeader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * Reads the archive of one shard. The archive is untrusted input.
 *
 * <p>Hashes all data, and compares it with what is known of the archive from elsewhere. No name leads out of the destination. Links,
 * devices and sparse files are refused. An archive cannot make the reader use more memory or write more data than expected.
 *
 * <p>If the destination wants {@linkplain ArchiveDestination#only only some files} of an archive in pieces, the reader skips the others. Only
 * {@link ShardArchiveWriter} writes pieces, so the names and lengths in a list tell where each entry begins.
 */
public final class ShardArchiveReader {

    private static final int CHUNK_BYTES = 64 << 10;

    private final ArchiveInput archive;
    private final ArchiveSummary expected;
    private final ArchiveDestination destination;
    private final TransferControl transferControl;

    /** The paths of the files to read; empty if nothing is skipped. */
    private final Optional<NavigableSet<String>> selection;

    private final byte[] buffer = new byte[CHUNK_BYTES];
    private final EntryNameCheck names = new EntryNameCheck();

    private final Set<String> directories = new HashSet<>();

    private EmptyDirectories emptyDirectories = EmptyDirectories.NONE;
    private long listedFiles;
    private long reportedBytes;

    private ShardArchiveReader(
            ArchiveInput archive,
            ArchiveSummary expected,
            ArchiveDestination destination,
            Optional<NavigableSet<String>> selection,
            TransferControl transferControl) {
        this.archive = archive;
        this.expected = expected;
        this.destination = destination;
        this.selection = selection;
        this.transferControl = transferControl;
    }

    /**
     * Reads an archive to its end. When this method returns, the archive was complete and correct, and the destination has all files. After
     * a failure, the caller removes the files that were written.
     *
     * @param in stays open
     * @param decryption returns the content of the stored bytes, without reading any yet
     * @param expected the lengths and hashes of the archive
     * @param transferControl called before each chunk is read, and with the number of {@linkplain ArchiveSummary#rawBytes() raw bytes} that
     *     were read: all of them in the end
     * @return the metadata of the archive
     * @throws CorruptArchiveException if the archive is not the expected one
     * @throws IOException if the archive cannot be read, or a file cannot be written
     * @throws InterruptedException if the thread was interrupted
     * @throws CancellationException if the transfer was canceled
     */
    public static ArchiveHeader read(
            InputStream in,
            UnaryOperator<InputStream> decryption,
            ArchiveSummary expected,
            ArchiveDestination destination,
            TransferControl transferControl)
            throws IOException, InterruptedException {
        return read(
                new SingleFileInput(in, decryption, expected.bytes(), expected.sha256()),
                expected,
                destination,
                transferControl);
    }

    /** Reads an archive whose source checks its own stored bytes, such as one in pieces. */
    public static ArchiveHeader read(
            CompressedInput in,
            ArchiveSummary expected,
            ArchiveDestination destination,
            TransferControl transferControl)
            throws IOException, InterruptedException {
        try (ArchiveInput archive = new ArchiveInput(in, expected.rawBytes())) {
            Optional<NavigableSet<String>> selection = destination.selection().filter(any -> in.canSkip());
            return new ShardArchiveReader(archive, expected, destination, selection, transferControl).extractAll();
        } catch (ClosedByInterruptException e) {
            throw TransferControl.interruption(e);
        } finally {
            destination.close();
        }
    }

    private ArchiveHeader extractAll() throws IOException, InterruptedException {
        if (selection.isPresent()) {
            archive.skipTo(0, 0); // Nothing is fetched ahead until the list tells what is needed.
        }
        HeaderDocument document = readHeader();
        emptyDirectories = document.header().emptyDirectories();
        for (String directory : emptyDirectories.paths()) {
            destination.createDirectory(directory);
        }
        if (selection.isPresent()) {
            extractSelected(document, selection.get());
        } else {
            for (Optional<List<ArchivedFile>> list = Optional.of(document.files());
                    list.isPresent();
                    list = nextList(document)) {
                extractGroup(list.get());
            }
        }
        readTail();
        archive.verify();
        destination.sync();
        return document.header();
    }

    /** Reads the list that follows the checksums of a group; empty at the end of the tar. */
    private Optional<List<ArchivedFile>> nextList(HeaderDocument document) throws IOException, InterruptedException {
        Optional<TarEntry> next = archive.next();
        if (next.isEmpty()) {
            if (listedFiles != expected.entries()) {
                throw otherNumberOfFiles();
            }
            return Optional.empty();
        }
        if (!document.isContinued() || !isFileNamed(next.get(), FileList.ENTRY_NAME)) {
            throw noChecksums();
        }
        return Optional.of(FileList.decode(readMetadataEntry(next.get(), maxListBytes())));
    }

    /** Extracts the files of a list, and compares them with the checksums that follow. */
    private void extractGroup(List<ArchivedFile> list) throws IOException, InterruptedException {
        ExpectedFiles files = register(list);
        FileListChecksums found = new FileListChecksums(files.size());
        Optional<TarEntry> entry = archive.next();
        for (;
                entry.isPresent() && !isFileNamed(entry.orElseThrow(), FileListChecksums.ENTRY_NAME);
                entry = archive.next()) {
            extract(entry.orElseThrow(), files, found);
        }
        Optional<EntryName> missing = files.firstMissing();
        if (missing.isPresent()) {
            throw new CorruptArchiveException("the archive lacks the file " + missing.get());
        }
        compare(found, readChecksums(entry.orElseThrow(ShardArchiveReader::noChecksums), files.size()), files);
    }

    /** Reads the lists up to the last one that can have a selected file, and those files. Skips all else, to the end of the tar. */
    private void extractSelected(HeaderDocument document, NavigableSet<String> paths)
            throws IOException, InterruptedException {
        long offset = archive.rawBytes();
        for (String directory : emptyDirectories.paths()) {
            offset = archive.endOfEntry(offset, directory + "/", 0);
        }
        List<ArchivedFile> list = document.files();
        while (extractSelectedOfGroup(list, offset, paths)) {
            list = nextList(document).orElseThrow(this::otherNumberOfFiles);
            offset = archive.rawBytes();
        }
        archive.skipTo(expected.rawBytes(), expected.rawBytes());
    }

    /**
     * Extracts the selected files of a list, and compares them with their checksums.
     *
     * @param start where the entry before the first file ends
     * @return whether the next list is needed
     */
    private boolean extractSelectedOfGroup(List<ArchivedFile> list, long start, NavigableSet<String> paths)
            throws IOException, InterruptedException {
        ExpectedFiles files = register(list);
        FileListChecksums found = new FileListChecksums(files.size());
        long offset = start;
        for (ArchivedFile file : list) {
            String name = file.name().value();
            long end = archive.endOfEntry(offset, name, file.bytes());
            if (paths.contains(name)) {
                extract(skipToEntry(name, offset, end), files, found);
            }
            offset = end;
        }
        boolean needsNext = listedFiles < expected.entries()
                && (list.isEmpty() || paths.higher(list.getLast().name().value()) != null);
        if (needsNext || files.found().findAny().isPresent()) {
            TarEntry checksums = skipToEntry(FileListChecksums.ENTRY_NAME, offset, offset);
            compare(found, readChecksums(checksums, files.size()), files);
        }
        return needsNext;
    }

    private TarEntry skipToEntry(String name, long after, long until) throws IOException {
        archive.skipTo(after, until);
        return archive.next()
                .filter(entry -> isFileNamed(entry, name))
                .orElseThrow(() -> new CorruptArchiveException(
                        "the archive does not have the entry " + new EntryName(name) + " where its list puts it"));
    }

    private HeaderDocument readHeader() throws IOException, InterruptedException {
        TarEntry entry = archive.next().orElseThrow(ShardArchiveReader::noHeader);
        if (!isFileNamed(entry, HeaderDocument.ENTRY_NAME)) {
            throw noHeader();
        }
        byte[] json = readMetadataEntry(entry, maxListBytes());
        return HeaderDocument.decode(json);
    }

    private int maxListBytes() {
        return HeaderDocument.maxBytes(expected.entries());
    }

    private FileListChecksums readChecksums(TarEntry entry, int files) throws IOException, InterruptedException {
        return FileListChecksums.decode(readMetadataEntry(entry, FileListChecksums.maxBytes(files)), files);
    }

    private static boolean isFileNamed(TarEntry entry, String name) {
        return entry.name().equals(name) && !entry.directory();
    }

    private byte[] readMetadataEntry(TarEntry entry, int most) throws IOException, InterruptedException {
        if (entry.bytes() > most) {
            throw new CorruptArchiveException("the entry " + entry.name() + " of the archive has " + entry.bytes()
                    + " bytes, more than the limit of " + most);
        }
        byte[] json = new byte[(int) entry.bytes()];
        transferControl.acquire(Math.min(json.length, buffer.length));
        archive.readFully(json, json.length);
        reportProgress();
        return json;
    }

    private static CorruptArchiveException noHeader() {
        return new CorruptArchiveException("the archive does not begin with " + HeaderDocument.ENTRY_NAME);
    }

    private static CorruptArchiveException noChecksums() {
        return new CorruptArchiveException("the archive does not end with " + FileListChecksums.ENTRY_NAME);
    }

    /** Checks the names of a list, and that there are not more files than expected. */
    private ExpectedFiles register(List<ArchivedFile> files) throws CorruptArchiveException {
        listedFiles += files.size();
        if (listedFiles > expected.entries()) {
            throw otherNumberOfFiles();
        }
        for (ArchivedFile file : files) {
            try {
                names.add(file.name());
                emptyDirectories.requireNoDirectory(file.name());
            } catch (IllegalArgumentException e) {
                throw CorruptArchiveException.inEntry(HeaderDocument.ENTRY_NAME, e);
            }
        }
        return new ExpectedFiles(files);
    }

    private CorruptArchiveException otherNumberOfFiles() {
        return new CorruptArchiveException(
                "the archive lists " + listedFiles + " files instead of " + expected.entries());
    }

    private void extract(TarEntry entry, ExpectedFiles files, FileListChecksums found)
            throws IOException, InterruptedException {
        if (entry.directory()) {
            checkDirectory(entry, files);
            return;
        }
        OptionalInt position = files.find(entry.name()); // A listed name was validated already.
        if (position.isEmpty()) {
            throw new CorruptArchiveException(
                    "the archive has the file " + parseName(entry.name()) + " twice, or does not list it");
        }
        ArchivedFile file = files.get(position.getAsInt());
        if (entry.bytes() != file.bytes()) {
            throw new CorruptArchiveException("the file " + file.name() + " in the archive has " + entry.bytes()
                    + " bytes instead of " + file.bytes());
        }
        found.set(position.getAsInt(), copy(file));
    }

    private static void compare(FileListChecksums found, FileListChecksums listed, ExpectedFiles files)
            throws CorruptArchiveException {
        OptionalInt damaged = found.firstDifference(listed, files.found());
        if (damaged.isPresent()) {
            EntryName name = files.get(damaged.orElseThrow()).name();
            throw new CorruptArchiveException("the file " + name + " in the archive does not match its checksum");
        }
    }

    /** Accepts a directory that is listed as empty, or contains a listed file. Neither needs its entry to be created. */
    private void checkDirectory(TarEntry entry, ExpectedFiles files) throws CorruptArchiveException {
        EntryName name = parseName(
                entry.name().endsWith("/")
                        ? entry.name().substring(0, entry.name().length() - 1)
                        : entry.name());
        boolean isListed = emptyDirectories.contains(name) || files.isDirectory(name.value());
        if (entry.bytes() != 0 || !isListed || !directories.add(name.value())) {
            throw new CorruptArchiveException(
                    "the archive has the directory " + name + " twice, with content, or without a file in it");
        }
    }

    private static EntryName parseName(String name) throws CorruptArchiveException {
        try {
            return new EntryName(name);
        } catch (IllegalArgumentException e) {
            throw new CorruptArchiveException("the archive has a malformed name: " + e.getMessage(), e);
        }
    }

    private int copy(ArchivedFile file) throws IOException, InterruptedException {
        CRC32C crc = new CRC32C();
        try (OutputStream out = destination.create(file)) {
            for (long left = file.bytes(); left > 0; ) {
                int piece = (int) Math.min(buffer.length, left);
                transferControl.acquire(piece);
                archive.readFully(buffer, piece);
                crc.update(buffer, 0, piece);
                out.write(buffer, 0, piece);
                left -= piece;
                reportProgress();
            }
        }
        return (int) crc.getValue();
    }

    private void readTail() throws IOException, InterruptedException {
        do {
            transferControl.acquire(TarHeader.BYTES);
        } while (archive.readTail(buffer));
        reportProgress();
    }

    private void reportProgress() {
        transferControl.reportTransferred(archive.rawBytes() - reportedBytes);
        reportedBytes = archive.rawBytes();
    }
}
