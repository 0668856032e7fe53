package dev.outrigger.backup.internal.format.archive.tar;

/**
 * Checks the bytes of an archive before the decompressor gets them. Accepts only zstd frames with a checksum, without a dictionary, and
 * with a window of at most 8 MiB (levels 1 to 19). The decompressor itself would skip any skippable frame, and allocate any window that a
 * frame asks for.
 *
 * <p>The format is that of RFC 8878. The content of blocks is left to the decompressor. Not thread-safe.
 */
final class ZstdFrameCheck {

    static final long MAX_WINDOW_BYTES = 8 << 20;

    private static final int MAGIC = 0xfd2fb528;
    private static final int MAGIC_AND_DESCRIPTOR_BYTES = 5;
    private static final int BLOCK_HEADER_BYTES = 3;
    private static final int CHECKSUM_BYTES = 4;

    private static final int SINGLE_SEGMENT = 0x20;
    private static final int RESERVED = 0x08;
    private static final int CHECKSUM = 0x04;
    private static final int DICTIONARY = 0x03;

    private static final int RUN_LENGTH = 1;

    private final byte[] fieldBytes = new byte[16];

    private Stage stage = Stage.DESCRIPTOR;
    private int fieldLength;
    private int expectedFieldLength = MAGIC_AND_DESCRIPTOR_BYTES;

    /** The number of bytes to skip: the content of a block, or the checksum. */
    private long bytesToSkip;

    private enum Stage {
        DESCRIPTOR,
        HEADER,
        BLOCK
    }

    /**
     * Checks the next bytes.
     *
     * @throws CorruptArchiveException if they are not part of an accepted frame
     */
    void accept(byte[] bytes, int offset, int length) throws CorruptArchiveException {
        int at = offset;
        int end = offset + length;
        while (at < end) {
            if (bytesToSkip > 0) {
                int part = (int) Math.min(bytesToSkip, end - at);
                bytesToSkip -= part;
                at += part;
            } else {
                fieldBytes[fieldLength++] = bytes[at++];
                if (fieldLength == expectedFieldLength) {
                    fieldLength = 0;
                    advance();
                }
            }
        }
    }

    /**
     * Checks that the archive may end here.
     *
     * @throws CorruptArchiveException if the last frame is incomplete
     */
    void end() throws CorruptArchiveException {
        if (stage != Stage.DESCRIPTOR || fieldLength > 0 || bytesToSkip > 0) {
            throw new CorruptArchiveException("the archive is cut short within a zstd frame");
        }
    }

    private void advance() throws CorruptArchiveException {
        switch (stage) {
            case DESCRIPTOR -> readDescriptor();
            case HEADER -> readHeader();
            case BLOCK -> readBlock();
        }
    }

    private void readDescriptor() throws CorruptArchiveException {
        if (number(4) != Integer.toUnsignedLong(MAGIC)) {
            throw new CorruptArchiveException("the archive has data that is not in the zstd format");
        }
        int descriptor = fieldBytes[4];
        if ((descriptor & RESERVED) != 0) {
            throw new CorruptArchiveException("the archive has a zstd frame of an unknown kind");
        }
        if ((descriptor & CHECKSUM) == 0) {
            throw new CorruptArchiveException("the archive has a zstd frame without checksum");
        }
        if ((descriptor & DICTIONARY) != 0) {
            throw new CorruptArchiveException("the archive has a zstd frame that needs a dictionary");
        }
        // The descriptor is kept in an element that the other fields of the header do not use.
        fieldBytes[fieldBytes.length - 1] = (byte) descriptor;
        stage = Stage.HEADER;
        expectedFieldLength = (isSingleSegment() ? 0 : 1) + contentSizeBytes();
    }

    private boolean isSingleSegment() {
        return (fieldBytes[fieldBytes.length - 1] & SINGLE_SEGMENT) != 0;
    }

    private int contentSizeBytes() {
        int flag = (fieldBytes[fieldBytes.length - 1] & 0xff) >> 6;
        if (flag == 0) {
            return isSingleSegment() ? 1 : 0;
        }
        return 1 << flag;
    }

    private void readHeader() throws CorruptArchiveException {
        long window = isSingleSegment() ? contentSize() : window(fieldBytes[0] & 0xff);
        if (window < 0 || window > MAX_WINDOW_BYTES) {
            throw new CorruptArchiveException("the archive has a zstd window of " + Long.toUnsignedString(window)
                    + " bytes, more than the limit of " + MAX_WINDOW_BYTES);
        }
        stage = Stage.BLOCK;
        expectedFieldLength = BLOCK_HEADER_BYTES;
    }

    private long contentSize() {
        int bytes = contentSizeBytes();
        return number(bytes) + (bytes == 2 ? 256 : 0);
    }

    private static long window(int descriptor) {
        long base = 1L << (10 + (descriptor >> 3));
        return base + base / 8 * (descriptor & 7);
    }

    private void readBlock() {
        int header = (int) number(BLOCK_HEADER_BYTES);
        int type = (header >> 1) & 3;
        bytesToSkip = type == RUN_LENGTH ? 1 : header >> 3;
        if ((header & 1) != 0) { // the last block
            bytesToSkip += CHECKSUM_BYTES;
            stage = Stage.DESCRIPTOR;
            expectedFieldLength = MAGIC_AND_DESCRIPTOR_BYTES;
        }
    }

    private long number(int length) {
        long number = 0;
        for (int i = length - 1; i >= 0; i--) {
            number = (number << 8) | (fieldBytes[i] & 0xff);
        }
        return number;
    }
}
