package dev.outrigger.backup.internal.format.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Builds a tar byte by byte, with correct hashes, so that a reader refuses it only for its content. The first entry lists the files, and
 * the last entry has their checksums, unless a test changes them.
 */
final class TarBuilder {

    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final List<String> listed = new ArrayList<>();
    private final List<String> checksums = new ArrayList<>();

    private byte[] first;
    private byte[] last;
    private byte[] end = new byte[1024];
    private long entries = -1;

    /** Adds a file to the tar and to the list. */
    TarBuilder file(String name, String text) {
        return list(name, text).block(name, '0', text.getBytes(UTF_8));
    }

    /** Adds a file to the list only. */
    TarBuilder list(String name, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return listRaw(
                "{\"path\":\"%s\",\"bytes\":%d}".formatted(name, bytes.length), "%08x".formatted(crc.getValue()));
    }

    TarBuilder listRaw(String json, String crc32c) {
        listed.add(json);
        checksums.add("\"" + crc32c + "\"");
        return this;
    }

    /** Adds a header and its content unchanged. */
    TarBuilder block(String name, char type, byte[] data) {
        return bytes(header(name, type, data.length)).bytes(Arrays.copyOf(data, (data.length + 511) / 512 * 512));
    }

    TarBuilder bytes(byte[] bytes) {
        content.writeBytes(bytes);
        return this;
    }

    /** Adds a PAX header. */
    TarBuilder pax(String... keysAndValues) {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            String rest = " " + keysAndValues[i] + "=" + keysAndValues[i + 1] + "\n";
            int length = rest.getBytes(UTF_8).length;
            int digits = Integer.toString(length + 2).length();
            records.append(length + Integer.toString(length + digits).length()).append(rest);
        }
        return block("PaxHeaders/x", 'x', records.toString().getBytes(UTF_8));
    }

    /** Replaces the first entry. */
    TarBuilder first(byte[] entry) {
        first = entry;
        return this;
    }

    /** Replaces the last entry. */
    TarBuilder last(byte[] entry) {
        last = entry;
        return this;
    }

    TarBuilder end(byte[] bytes) {
        end = bytes;
        return this;
    }

    /** Sets the expected number of files. */
    TarBuilder expectedFiles(long files) {
        entries = files;
        return this;
    }

    /** Returns the first entry with another document. */
    static byte[] document(String json) {
        return entry(HeaderDocument.ENTRY_NAME, json);
    }

    /** Returns the last entry with another document. */
    static byte[] checksums(String json) {
        return entry(FileListChecksums.ENTRY_NAME, json);
    }

    /** Returns an entry with a document. */
    static byte[] entry(String name, String json) {
        byte[] bytes = json.getBytes(UTF_8);
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        entry.writeBytes(header(name, '0', bytes.length));
        entry.writeBytes(Arrays.copyOf(bytes, (bytes.length + 511) / 512 * 512));
        return entry.toByteArray();
    }

    static byte[] header(String name, char type, long size) {
        byte[] block = new byte[512];
        put(block, 0, name);
        put(block, 100, "0000600\0");
        put(block, 108, "0000000\0");
        put(block, 116, "0000000\0");
        put(block, 124, "%011o\0".formatted(size));
        put(block, 136, "00000000000\0");
        block[156] = (byte) type;
        put(block, 257, "ustar\00000");
        return withChecksum(block);
    }

    /** Returns the block with its checksum. */
    static byte[] withChecksum(byte[] block) {
        Arrays.fill(block, 148, 156, (byte) ' ');
        int sum = 0;
        for (byte b : block) {
            sum += b & 0xff;
        }
        put(block, 148, "%06o\0 ".formatted(sum));
        return block;
    }

    static void put(byte[] block, int offset, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        System.arraycopy(bytes, 0, block, offset, Math.min(bytes.length, block.length - offset));
    }

    /** Returns everything between the first entry and the last. */
    byte[] content() {
        return content.toByteArray();
    }

    /** Returns the number of listed files. */
    int files() {
        return listed.size();
    }

    String json() {
        return """
                {"format_version":1,"product":"p","product_version":"1","created_at":"2026-11-21T10:15:30.123Z",\
                "compression":"zstd","shard":{"id":0,"node_id":"n","table":"t"},"files":[%s]}""".formatted(String.join(",", listed));
    }

    String checksumsJson() {
        return "{\"crc32c\":[%s]}".formatted(String.join(",", checksums));
    }

    byte[] raw() {
        ByteArrayOutputStream raw = new ByteArrayOutputStream();
        raw.writeBytes(first == null ? document(json()) : first);
        raw.writeBytes(content.toByteArray());
        raw.writeBytes(last == null ? checksums(checksumsJson()) : last);
        raw.writeBytes(end);
        return raw.toByteArray();
    }

    /** Returns the archive, with the summary that a manifest would have. */
    TestArchive build() throws Exception {
        return build(compress(raw()));
    }

    /** Returns an archive of a given zstd stream. */
    TestArchive build(byte[] compressed) throws Exception {
        long files = entries < 0 ? listed.size() : entries;
        return new TestArchive(
                compressed, new ArchiveSummary(compressed.length, sha256(compressed), raw().length, files));
    }

    static byte[] compress(byte[] raw) {
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            return zstd.setLevel(Zstd.defaultCompressionLevel())
                    .setChecksum(true)
                    .compress(raw);
        }
    }

    static String sha256(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
