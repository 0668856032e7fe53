package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The library's reader of a tar, restricted to files and directories.
 *
 * <p>The library trusts headers: it reads as much into memory as one says, recurses for each header about another header, keeps all global
 * headers, and takes a truncated tar for a complete one. This class refuses all of that. Not thread-safe.
 */
final class TarInput extends TarArchiveInputStream {

    /** The maximum length of an extended header, which has the names, times and attributes of an entry. */
    static final int MAX_TEXT_BYTES = 1 << 20;

    /** The padding of the previous entry, the block of the extended header, and the entry's own block. */
    private static final int BYTES_AROUND_TEXT = 3 * TarHeader.BYTES;

    private final DecompressedInput raw;
    private boolean afterExtendedHeader;
    private boolean ended;

    TarInput(DecompressedInput raw) {
        super(raw, TarHeader.BYTES, UTF_8.name());
        this.raw = raw;
    }

    /**
     * Returns the next entry; empty at the end of the tar. Called after the content of the previous entry was read.
     *
     * @throws CorruptArchiveException if a header is not allowed in this archive format
     * @throws IOException if the library cannot parse a header
     */
    Optional<TarEntry> next() throws IOException {
        raw.beginHeader(MAX_TEXT_BYTES + BYTES_AROUND_TEXT);
        TarArchiveEntry entry = getNextEntry();
        raw.endHeader();
        if (entry == null) {
            return Optional.empty();
        }
        refuseIf(!entry.isCheckSumOK(), "a damaged header");
        refuseIf(!entry.getLinkName().isEmpty(), "a link");
        refuseIf(entry.isSparse(), "a sparse file");
        return Optional.of(new TarEntry(entry.getName(), entry.isDirectory(), entry.getSize()));
    }

    /** The library calls this for each block of a header, and for the two blocks of zeros at the end. */
    @Override
    protected byte[] readRecord() throws IOException {
        byte[] block = super.readRecord();
        if (block == null) {
            throw new CorruptArchiveException("the archive is cut short before the end of its tar");
        }
        if (isEOFRecord(block)) {
            refuseIf(afterExtendedHeader, "a tar header about nothing");
            ended = true;
            return block;
        }
        refuseIf(ended, "data after its end");
        boolean extended = isExtendedHeader(block[TarConstants.LF_OFFSET]);
        refuseIf(extended && afterExtendedHeader, "several headers for one entry");
        afterExtendedHeader = extended;
        return block;
    }

    private static boolean isExtendedHeader(byte type) throws CorruptArchiveException {
        return switch (type) {
            case '0', 0, '5' -> false;
            case 'x', 'L' -> true; // PAX records, or a long name of GNU tar.
            case '1', '2', 'K' -> throw refusal("a link");
            case 'S' -> throw refusal("a sparse file");
            default -> throw refusal("an entry that is neither a file nor a directory");
        };
    }

    private static void refuseIf(boolean found, String what) throws CorruptArchiveException {
        if (found) {
            throw refusal(what);
        }
    }

    private static CorruptArchiveException refusal(String what) {
        return new CorruptArchiveException("the archive has " + what);
    }
}
