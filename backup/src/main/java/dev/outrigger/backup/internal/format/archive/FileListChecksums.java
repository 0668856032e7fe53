package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The {@link CRC32C} checksum of each file in a list, in the same order. The entry follows the files, so that the writer reads each file only
 * once. It is also the last entry of an archive.
 *
 * <p>Not thread-safe.
 */
final class FileListChecksums {

    /** The name of the entry. It is never extracted as a file. */
    static final String ENTRY_NAME = "__outrigger_checksums__.json";

    private static final String CRC32C = "crc32c";
    private static final int DIGITS = 8;

    /** The maximum length of the document: for as many files as a list can have. */
    private static final int MAX_BYTES = 16 << 20;

    private static final int MAX_BYTES_WITHOUT_FILES = 1 << 10;
    private static final int MAX_BYTES_PER_FILE = 32;

    private final int[] values;

    /** Creates a list with a zero for each file. */
    FileListChecksums(int files) {
        values = new int[files];
    }

    /** Sets the checksum of a file by its position in the list, from 0. */
    void set(int position, int crc32c) {
        values[position] = crc32c;
    }

    /** Returns the first of some positions at which the checksum differs in another list of the same length. */
    OptionalInt firstDifference(FileListChecksums other, IntStream positions) {
        return positions
                .filter(position -> values[position] != other.values[position])
                .findFirst();
    }

    /** Returns the maximum length of the document for a number of files. */
    static int maxBytes(long files) {
        return (int) Math.min(MAX_BYTES, MAX_BYTES_WITHOUT_FILES + Math.min(files, MAX_BYTES) * MAX_BYTES_PER_FILE);
    }

    byte[] encode() {
        return JsonWriter.object(json -> json.array(CRC32C, list -> {
            for (int value : values) {
                list.element(HexFormat.of().toHexDigits(value));
            }
        }));
    }

    /**
     * Parses a document.
     *
     * @param files the number of files in the list
     * @throws CorruptArchiveException if the document is malformed, or has another number of files
     */
    static FileListChecksums decode(byte[] json, int files) throws CorruptArchiveException {
        try {
            return of(
                    JsonReader.object(json, MAX_BYTES)
                            .optionalStrings(CRC32C)
                            .orElseThrow(() -> new IllegalArgumentException(CRC32C + " is missing")),
                    files);
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw CorruptArchiveException.inEntry(ENTRY_NAME, e);
        }
    }

    private static FileListChecksums of(List<String> texts, int files) {
        if (texts.size() != files) {
            throw new IllegalArgumentException("it has checksums of " + texts.size() + " files instead of " + files);
        }
        FileListChecksums checksums = new FileListChecksums(files);
        for (int i = 0; i < files; i++) {
            checksums.set(i, value(texts.get(i)));
        }
        return checksums;
    }

    private static int value(String text) {
        if (text.length() != DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException("a checksum does not have " + DIGITS + " hexadecimal digits");
        }
        return HexFormat.fromHexDigits(text);
    }
}
