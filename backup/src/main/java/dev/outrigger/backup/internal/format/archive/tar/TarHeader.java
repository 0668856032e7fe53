package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

/** A header block of 512 bytes in a tar. Checks it before a library that trusts headers parses it. The format is ustar of POSIX. */
public final class TarHeader {

    public static final int BYTES = 512;

    /** The maximum lengths of a name and of a file that fit into one block. */
    static final int MAX_NAME_BYTES = 99;

    static final long MAX_FILE_BYTES = 077777777777L;

    private static final int SIZE_DIGITS = 11;
    private static final int CHECKSUM_DIGITS = 6;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int CHECKSUM_LENGTH = 8;
    private static final int TYPE_OFFSET = 156;
    private static final int MAGIC_OFFSET = 257;
    private static final byte[] MAGIC = "ustar\00000".getBytes(US_ASCII);
    private static final int PREFIX_OFFSET = 345;

    private static final byte[] EMPTY = new byte[BYTES];

    private final byte[] block;

    TarHeader(byte[] block) {
        this.block = block;
    }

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
        putOctal(block, CHECKSUM_OFFSET, CHECKSUM_DIGITS, new TarHeader(block).checksum());
    }

    private static void putOctal(byte[] block, int offset, int digits, long number) {
        long left = number;
        for (int i = offset + digits - 1; i >= offset; i--) {
            block[i] = (byte) ('0' + (left & 7));
            left >>= 3;
        }
    }

    /** What follows a header. */
    enum Kind {
        FILE,
        DIRECTORY,
        /** PAX records about the next entry. */
        PAX,
        /** A long name of the next entry, as GNU tar writes it. */
        LONG_NAME
    }

    /** Returns whether the block contains only zeros, as at the end of a tar. */
    boolean isEmpty() {
        return Arrays.equals(block, EMPTY);
    }

    /**
     * Returns what follows the header.
     *
     * @throws CorruptArchiveException if the block is damaged, or this archive format does not allow the entry
     */
    Kind kind() throws CorruptArchiveException {
        if (octal(CHECKSUM_OFFSET, CHECKSUM_LENGTH) != checksum()) {
            throw new CorruptArchiveException("the archive has a damaged header");
        }
        return switch (block[TYPE_OFFSET]) {
            case '0', 0 -> Kind.FILE;
            case '5' -> Kind.DIRECTORY;
            case 'x' -> Kind.PAX;
            case 'L' -> Kind.LONG_NAME;
            case '1', '2', 'K' -> throw unsupported("a link");
            case '3', '4' -> throw unsupported("a device");
            case '6' -> throw unsupported("a FIFO");
            case 'S' -> throw unsupported("a sparse file");
            default -> throw unsupported("an entry of another kind");
        };
    }

    /** Returns whether this block completely describes a file in the usual form: a short ASCII name, and a length of eleven digits. */
    boolean isPlain() {
        return block[TYPE_OFFSET] == '0'
                && Arrays.equals(block, MAGIC_OFFSET, MAGIC_OFFSET + MAGIC.length, MAGIC, 0, MAGIC.length)
                && block[PREFIX_OFFSET] == 0
                && hasPlainSize()
                && hasPlainName();
    }

    private boolean hasPlainSize() {
        for (int i = SIZE_OFFSET; i < SIZE_OFFSET + SIZE_DIGITS; i++) {
            if (block[i] < '0' || block[i] > '7') {
                return false;
            }
        }
        byte end = block[SIZE_OFFSET + SIZE_DIGITS];
        return end == ' ' || end == 0;
    }

    private boolean hasPlainName() {
        int length = nameLength();
        for (int i = 0; i < length; i++) {
            if (block[i] < 0) {
                return false;
            }
        }
        return length > 0
                && length <= MAX_NAME_BYTES
                && block[length - 1] != '/'; // Some writers mark a directory by a trailing slash only.
    }

    private int nameLength() {
        int length = 0;
        while (length <= MAX_NAME_BYTES && block[length] != 0) {
            length++;
        }
        return length;
    }

    /** Returns the file of a {@linkplain #isPlain() plain} header. */
    TarEntry plainEntry() throws CorruptArchiveException {
        return new TarEntry(new String(block, 0, nameLength(), US_ASCII), false, octal(SIZE_OFFSET, SIZE_LENGTH));
    }

    /** Returns the length of the PAX records or the long name that follow this header. */
    long textBytes() throws CorruptArchiveException {
        return octal(SIZE_OFFSET, SIZE_LENGTH);
    }

    private long checksum() {
        long sum = (long) ' ' * CHECKSUM_LENGTH;
        for (int i = 0; i < BYTES; i++) {
            if (i < CHECKSUM_OFFSET || i >= CHECKSUM_OFFSET + CHECKSUM_LENGTH) {
                sum += block[i] & 0xff;
            }
        }
        return sum;
    }

    /**
     * Parses a number strictly, so that no other reader gets another value: digits after optional spaces, up to a space or a zero byte.
     */
    private long octal(int offset, int length) throws CorruptArchiveException {
        int at = offset;
        int end = offset + length;
        while (at < end && block[at] == ' ') {
            at++;
        }
        long number = 0;
        int digits = 0;
        for (; at < end && block[at] >= '0' && block[at] <= '7'; at++, digits++) {
            number = (number << 3) | (block[at] - '0');
        }
        for (; at < end; at++) {
            if (block[at] != ' ' && block[at] != 0) {
                throw unsupported("a malformed number");
            }
        }
        if (digits == 0) {
            throw unsupported("a number that is missing");
        }
        return number;
    }

    private static CorruptArchiveException unsupported(String what) {
        return new CorruptArchiveException("the archive has " + what);
    }
}
