package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the headers of a tar. A header of one block in the usual form is parsed here, which saves a fifth of the time for an archive of
 * small files. The library parses all other headers. The content of files does not pass through the library.
 *
 * <p>Headers are checked before the library gets them, because it trusts them: it reads as much as a header says, recurses for each header
 * about another header, and creates sparse files of any length.
 *
 * <p>Not thread-safe.
 */
final class TarHeaderReader {

    /** The maximum length of an extended header, which has the names, times and attributes of an entry. */
    static final int MAX_TEXT_BYTES = 1 << 20;

    private final DecompressedInput raw;

    TarHeaderReader(DecompressedInput raw) {
        this.raw = raw;
    }

    /**
     * Returns the next entry. Called after the content of the previous entry was read.
     *
     * @return {@code null} at the end of the tar
     * @throws CorruptArchiveException if a header is not allowed in this archive format
     * @throws IOException if the library cannot parse a header
     */
    @Nullable
    TarEntry next() throws IOException {
        readExactly((int) (-raw.bytes() & (TarHeader.BYTES - 1))); // The padding after the previous content.
        byte[] block = readExactly(TarHeader.BYTES);
        TarHeader header = new TarHeader(block);
        if (header.isEmpty()) {
            return null;
        }
        return switch (header.kind()) {
            case FILE -> header.isPlain() ? header.plainEntry() : parseWithLibrary(block);
            case DIRECTORY -> parseWithLibrary(block);
            case PAX, LONG_NAME -> parseWithLibrary(readExtendedHeader(block, header));
        };
    }

    /** Reads an extended header (PAX or long name), its content, and the header of the entry that it describes. */
    private byte[] readExtendedHeader(byte[] block, TarHeader header) throws IOException {
        long length = header.textBytes();
        if (length > MAX_TEXT_BYTES) {
            throw new CorruptArchiveException(
                    "the archive has a tar header of " + length + " bytes, more than the limit of " + MAX_TEXT_BYTES);
        }
        int blocks = (int) Math.ceilDiv(length, TarHeader.BYTES);
        byte[] text = readExactly(blocks * TarHeader.BYTES);
        checkText(header.kind(), text, (int) length);
        byte[] own = readExactly(TarHeader.BYTES);
        requireEntry(new TarHeader(own));
        ByteArrayOutputStream all = new ByteArrayOutputStream(block.length + text.length + own.length);
        all.writeBytes(block);
        all.writeBytes(text);
        all.writeBytes(own);
        return all.toByteArray();
    }

    private static void checkText(TarHeader.Kind kind, byte[] text, int length) throws CorruptArchiveException {
        if (kind == TarHeader.Kind.PAX) {
            PaxRecordCheck.check(text, 0, length);
        } else if (length == 0 || text[0] == '/') {
            throw new CorruptArchiveException("the archive has an absolute name, or an empty one");
        }
    }

    private static void requireEntry(TarHeader header) throws CorruptArchiveException {
        if (header.isEmpty()) {
            throw new CorruptArchiveException("the archive has a tar header about nothing");
        }
        switch (header.kind()) {
            case FILE, DIRECTORY -> {}
            case PAX, LONG_NAME -> throw new CorruptArchiveException("the archive has several headers for one entry");
        }
    }

    private static TarEntry parseWithLibrary(byte[] headers) throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new ByteArrayInputStream(headers), TarHeader.BYTES, UTF_8.name())) {
            TarArchiveEntry entry = tar.getNextEntry();
            if (entry == null) {
                throw new CorruptArchiveException("the archive has a tar header without an entry");
            }
            return new TarEntry(entry.getName(), entry.isDirectory(), entry.getSize());
        }
    }

    private byte[] readExactly(int length) throws IOException {
        byte[] bytes = raw.readNBytes(length);
        if (bytes.length < length) {
            throw new CorruptArchiveException("the archive is cut short before the end of its tar");
        }
        return bytes;
    }
}
