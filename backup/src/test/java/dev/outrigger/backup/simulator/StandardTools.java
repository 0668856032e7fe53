package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.github.luben.zstd.Zstd;
import dev.outrigger.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Reads a backup as an operator does with {@code age}, {@code zstd} and {@code tar}. Uses only the JSON reader of the product. Stateless. */
final class StandardTools {

    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_DIGITS = 11;
    private static final int MAX_RAW_BYTES = 1 << 16;
    private static final Map<KeyPair, RecipientStanzaReader> READERS = readers();

    private StandardTools() {}

    private static Map<KeyPair, RecipientStanzaReader> readers() {
        Map<KeyPair, RecipientStanzaReader> readers = new EnumMap<>(KeyPair.class);
        try {
            for (KeyPair key : KeyPair.values()) {
                readers.put(key, X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key.identity));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return readers;
    }

    /** Returns what each recipient finds in a file; the file itself if there are none. */
    static byte[] decrypt(Object file, byte[] stored, List<KeyPair> recipients) {
        byte[] content = stored;
        for (KeyPair key : recipients) {
            try (var clear = new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(
                            Channels.newChannel(new ByteArrayInputStream(stored)), List.of(READERS.get(key)))) {
                content = Channels.newInputStream(clear).readAllBytes();
            } catch (GeneralSecurityException | IOException e) {
                throw new Violation("a recipient cannot decrypt a file", file + " with " + key + ": " + e);
            }
        }
        return content;
    }

    static byte[] decompress(Object file, byte[] compressed) {
        byte[] raw = new byte[MAX_RAW_BYTES];
        try {
            return Arrays.copyOf(raw, (int) Zstd.decompress(raw, compressed));
        } catch (RuntimeException e) {
            throw new Violation("a file cannot be decompressed", file + ": " + e);
        }
    }

    /** Returns the files of a tar by path, without those that describe it. Checks their checksums. */
    static Map<String, String> extract(Object file, byte[] tar) {
        Map<String, String> files = new TreeMap<>();
        List<String> checksums = new ArrayList<>();
        try {
            for (int at = 0; tar[at] != 0; ) {
                String header = new String(tar, at, BLOCK, ISO_8859_1);
                String path = header.substring(0, Math.min(NAME_BYTES, header.indexOf(0)));
                int size = Integer.parseInt(header, SIZE_OFFSET, SIZE_OFFSET + SIZE_DIGITS, 8);
                if (!path.startsWith("__outrigger_")) {
                    files.merge(path, new String(tar, at + BLOCK, size, UTF_8), String::concat);
                    CRC32C crc = new CRC32C();
                    crc.update(tar, at + BLOCK, size);
                    checksums.add(HexFormat.of().toHexDigits((int) crc.getValue()));
                } else if (path.startsWith("__outrigger_checksums")) {
                    requireChecksums(file, Arrays.copyOfRange(tar, at + BLOCK, at + BLOCK + size), checksums);
                }
                at += BLOCK + (size + BLOCK - 1) / BLOCK * BLOCK;
            }
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new Violation("a tar is malformed", file + ": " + e);
        }
        return files;
    }

    private static void requireChecksums(Object file, byte[] entry, List<String> expected) {
        if (!JsonReader.object(entry).optionalStrings("crc32c").equals(Optional.of(expected))) {
            throw new Violation("a tar has a wrong checksum", file);
        }
    }
}
