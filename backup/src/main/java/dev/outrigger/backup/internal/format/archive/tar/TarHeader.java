package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** A header block of 512 bytes in a tar. The format is ustar of POSIX. */
public final class TarHeader {

    public static final int BYTES = 512;

    /** The maximum lengths of a name and of a file that fit into one block. */
    static final int MAX_NAME_BYTES = 99;

    static final long MAX_FILE_BYTES = 077777777777L;

    private static final int SIZE_DIGITS = 11;
    private static final int CHECKSUM_DIGITS = 6;
    private static final int SIZE_OFFSET = 124;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int CHECKSUM_LENGTH = 8;

    private TarHeader() {}

    /**
     * Sets the name and the length in a block that was created without them.
     *
     * @param name ASCII, of at most {@link #MAX_NAME_BYTES}
     * @param bytes at most {@link #MAX_FILE_BYTES}
     */
    static void fill(byte[] block, String name, long bytes) {
        byte[] text = name.getBytes(US_ASCII);
        System.arraycopy(text, 0, block, 0, text.length);
        putOctal(block, SIZE_OFFSET, SIZE_DIGITS, bytes);
        putOctal(block, CHECKSUM_OFFSET, CHECKSUM_DIGITS, checksum(block));
    }

    private static void putOctal(byte[] block, int offset, int digits, long number) {
        long left = number;
        for (int i = offset + digits - 1; i >= offset; i--) {
            block[i] = (byte) ('0' + (left & 7));
            left >>= 3;
        }
    }

    private static long checksum(byte[] block) {
        long sum = (long) ' ' * CHECKSUM_LENGTH;
        for (int i = 0; i < BYTES; i++) {
            if (i < CHECKSUM_OFFSET || i >= CHECKSUM_OFFSET + CHECKSUM_LENGTH) {
                sum += block[i] & 0xff;
            }
        }
        return sum;
    }
}
