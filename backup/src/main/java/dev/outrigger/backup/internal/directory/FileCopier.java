package dev.outrigger.backup.internal.directory;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.TableException;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Copies files for snapshots that are taken together, and leaves free space for the host. One thread copies; any may query the space. */
final class FileCopier {

    private static final int BLOCK_BYTES = 64 << 10;

    /** The size of the volume divided by this number stays free, or half of the free space if that is less. */
    static final int RESERVE = 10;

    private final File volume;
    private final ReplacedTables replaced;
    private final long reserveBytes;

    // Both grow with the files, since most snapshots of small tables copy little or nothing.
    private byte[] block = {};
    private byte[] zeroes = {};

    /** @param volume a directory on the volume of the copies. Not a {@code FileStore}, which some containers do not have */
    FileCopier(File volume, ReplacedTables replaced) {
        this.volume = volume;
        this.replaced = replaced;
        this.reserveBytes = Math.min(volume.getTotalSpace() / RESERVE, volume.getUsableSpace() / 2);
    }

    long reserveBytes() {
        return reserveBytes;
    }

    long usableBytes() {
        return volume.getUsableSpace();
    }

    /** Returns how many bytes copies may use now. */
    long allowedBytes() {
        return volume.getTotalSpace() == 0 ? Long.MAX_VALUE : Math.max(0, volume.getUsableSpace() - reserveBytes);
    }

    /** Returns how many bytes copies could use without the replaced tables. Visits all files of those. */
    long obtainableBytes() {
        return volume.getTotalSpace() == 0
                ? Long.MAX_VALUE
                : Math.max(0, volume.getUsableSpace() + replaced.removableBytes() - reserveBytes);
    }

    /** Tells whether copies may use so many bytes. Removes replaced tables for them, unless that would not be enough. */
    boolean makeRoom(long bytes) {
        if (bytes <= allowedBytes()) {
            return true;
        }
        if (bytes <= obtainableBytes()) {
            replaced.makeRoom(bytes + reserveBytes - usableBytes(), "a backup");
        }
        return bytes <= allowedBytes();
    }

    TableException noSpace(long bytes) {
        return new TableException(
                "The volume of the data directory has too little space for the snapshot: it must copy up to " + bytes
                        + " bytes, and " + allowedBytes() + " are free beside a reserve of " + reserveBytes
                        + ". Free space there, or enlarge the volume."
                        + " Files that only grow need no copy if the application names them with appendOnly().");
    }

    /** Returns how much space a copy needs. Stops reading when that is more than the limit. */
    long measure(InputStream in, long bytes, long limit) throws IOException {
        long needed = 0;
        for (long position = 0; position < bytes && needed <= limit; position += BLOCK_BYTES) {
            int length = read(in, bytes - position);
            needed += isZero(length) ? 0 : length;
        }
        return needed;
    }

    /**
     * Copies the beginning of a file. Blocks of zeroes become holes, so that a sparse file needs no more space.
     *
     * @throws EOFException if the file is shorter
     */
    void copy(InputStream in, long bytes, Path copy) throws IOException {
        try (FileChannel out = FileChannel.open(copy, CREATE_NEW, WRITE)) {
            for (long position = 0; position < bytes; position += BLOCK_BYTES) {
                int length = read(in, bytes - position);
                if (position + length == bytes || !isZero(length)) {
                    ByteBuffer buffer = ByteBuffer.wrap(block, 0, length);
                    while (buffer.hasRemaining()) {
                        out.write(buffer, position + buffer.position());
                    }
                }
            }
        }
    }

    /** Tells whether a file still begins with the bytes of its copy. */
    boolean matches(InputStream in, long bytes, Path copy) throws IOException {
        try (InputStream copied = Files.newInputStream(copy)) {
            for (long position = 0; position < bytes; position += BLOCK_BYTES) {
                int length = read(in, bytes - position);
                if (!Arrays.equals(block, 0, length, copied.readNBytes(length), 0, length)) {
                    return false;
                }
            }
            return true;
        }
    }

    private int read(InputStream in, long remaining) throws IOException {
        int length = (int) Math.min(BLOCK_BYTES, remaining);
        if (block.length < length) {
            block = new byte[length];
            zeroes = new byte[length];
        }
        if (in.readNBytes(block, 0, length) < length) {
            throw new EOFException();
        }
        return length;
    }

    private boolean isZero(int length) {
        return Arrays.equals(block, 0, length, zeroes, 0, length);
    }
}
