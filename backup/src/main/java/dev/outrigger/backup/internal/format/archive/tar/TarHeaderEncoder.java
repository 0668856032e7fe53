package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.attribute.FileTime;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Creates the headers and the padding of a tar. The library creates the headers. The content of files does not pass through the library,
 * which copies 512 bytes at a time and so takes as long as a hash. Not thread-safe.
 */
final class TarHeaderEncoder {

    private static final int OWNER_ONLY = 0600;
    private static final int OWNER_ONLY_DIRECTORY = 0700;

    /** A block from the library without name and length. Setting them takes a tenth of the time that the library needs for a new block. */
    private static final byte[] EMPTY_HEADER = emptyHeader();

    private final byte[] block = new byte[TarHeader.BYTES];

    private static byte[] emptyHeader() {
        try {
            return buildWithLibrary("", 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Cannot happen: the library writes to memory.
        }
    }

    /**
     * Returns the header of a file: one block, or a PAX header and one block if name or length do not fit into one. The next call reuses
     * the array.
     */
    byte[] header(String name, long bytes) throws IOException {
        if (headerBytes(name, bytes) > TarHeader.BYTES) {
            return buildWithLibrary(name, bytes);
        }
        System.arraycopy(EMPTY_HEADER, 0, block, 0, block.length);
        TarHeader.fill(block, name, bytes);
        return block;
    }

    /** Returns the length of a header. It does not create one, since the library takes a time that grows with the square of a long name. */
    static int headerBytes(String name, long bytes) {
        boolean nameFits = EntryName.isAscii(name) && name.length() <= TarHeader.MAX_NAME_BYTES;
        int records = (nameFits ? 0 : paxRecordBytes("path=" + name))
                + (bytes <= TarHeader.MAX_FILE_BYTES ? 0 : paxRecordBytes("size=" + bytes));
        return records == 0 ? TarHeader.BYTES : (2 + Math.ceilDiv(records, TarHeader.BYTES)) * TarHeader.BYTES;
    }

    /** A record has its own length in decimal digits, a space, the text and a line feed. */
    private static int paxRecordBytes(String text) {
        int rest = text.getBytes(UTF_8).length + 2;
        return rest + digits(rest + digits(rest));
    }

    private static int digits(int number) {
        return Integer.toString(number).length();
    }

    static byte[] directoryHeader(String name) throws IOException {
        return buildWithLibrary(name + "/", 0);
    }

    private static byte[] buildWithLibrary(String name, long bytes) throws IOException {
        ByteArrayOutputStream blocks = new ByteArrayOutputStream(TarHeader.BYTES);
        @SuppressWarnings("resource") // Closing it would write the end of the tar. It holds no resource.
        TarArchiveOutputStream tar = new TarArchiveOutputStream(blocks, TarHeader.BYTES, UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        tar.putArchiveEntry(entry(name, bytes));
        return blocks.toByteArray();
    }

    private static TarArchiveEntry entry(String name, long bytes) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(bytes);
        entry.setMode(entry.isDirectory() ? OWNER_ONLY_DIRECTORY : OWNER_ONLY);
        entry.setIds(0, 0);
        entry.setNames("", "");
        entry.setLastModifiedTime(FileTime.fromMillis(0));
        return entry;
    }

    /** Returns the padding after a file: zeros up to the next block. */
    static byte[] padding(long bytes) {
        return new byte[(int) (-bytes & (TarHeader.BYTES - 1))];
    }

    /** Returns the end of a tar: two blocks of zeros. */
    static byte[] end() {
        return new byte[2 * TarHeader.BYTES];
    }
}
