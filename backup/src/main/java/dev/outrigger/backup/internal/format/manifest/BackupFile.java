package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.base.encryption.Recipients;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.Digests;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.text.Sentences;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * A file of a backup, as its manifest lists it.
 *
 * @param name of the file at the location
 * @param bytes the length of the file
 * @param sha256 of the whole file, as it is stored
 * @param recipients to which the file is encrypted; a document names them once for all its files
 */
public record BackupFile(ObjectName name, long bytes, Sha256 sha256, Recipients recipients) {

    /** Follows the name of a file or piece in the reason of a finding. */
    public static final String DIFFERS = " has changed since it was written: its checksum is wrong";

    private static final int CHUNK_BYTES = 1 << 18;

    /** @throws IllegalArgumentException if the length is negative */
    public BackupFile {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of " + name + ": " + bytes + " (expected: >= 0)");
        }
    }

    /** Returns the reason for a file that does not exist. */
    public static String missing(ObjectName name) {
        return "file: " + name + " is missing";
    }

    /** Returns the reason for a file whose content is not the expected one. */
    public static String differs(ObjectName name) {
        return "file: " + name + DIFFERS;
    }

    /** Turns the reason of a finding into a sentence. Reasons are stored and parsed, so they keep their labels. */
    public static String sentence(String reason) {
        String text = reason.replaceFirst("^(file|piece): (?=\\S+ )", "File ");
        return Sentences.join(text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1));
    }

    /** Tells why what is at the location cannot be this file, without reading it; empty if it has the right length. */
    public Optional<String> findDamage(Optional<StoredObject> found) {
        if (found.isEmpty()) {
            return Optional.of(missing(name));
        }
        return found.filter(stored -> stored.bytes() != bytes)
                .map(stored -> "file: " + name + " has " + stored.bytes() + " bytes, but was written with " + bytes);
    }

    /** Tells whether what was read is the content of this file. */
    public boolean matches(long readBytes, Sha256 readHash) {
        return readBytes == bytes && readHash.equals(sha256);
    }

    /** Reads every stored byte, closes the stream, and tells whether that was the content of this file. */
    public boolean matches(InputStream stored, TransferControl transferControl)
            throws IOException, InterruptedException {
        try (stored) {
            MessageDigest hash = Digests.sha256();
            long total = 0;
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, bytes) + 1];
            for (int n = stored.readNBytes(chunk, 0, chunk.length);
                    n > 0;
                    n = stored.readNBytes(chunk, 0, chunk.length)) {
                transferControl.acquire(n);
                hash.update(chunk, 0, n);
                total += n;
                transferControl.reportTransferred(n);
            }
            return matches(total, new Sha256(Digests.hex(hash)));
        } catch (EOFException e) { // The store gave fewer bytes than the object has.
            throw StoreException.of(e);
        }
    }

    void write(JsonWriter json) {
        json.field("file", name.value()).field("bytes", bytes).field("sha256", sha256.hex());
    }

    /** @param name that the file must have: a document is never trusted for it */
    static BackupFile read(JsonObject json, ObjectName name, Recipients recipients) {
        return new BackupFile(name, json.longValue("bytes"), new Sha256(json.string("sha256")), recipients);
    }
}
