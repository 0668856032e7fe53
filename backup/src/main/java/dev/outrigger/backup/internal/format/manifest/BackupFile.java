package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.file.Digests;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * A file of a backup, as its manifest lists it.
 *
 * @param sha256 of the whole file, as it is stored
 * @param recipients to which the file is encrypted; a document names them once for all its files
 * @param content the stored bytes in Base64, if the file is <em>embedded</em> in the manifest. The location then has no file of its name
 */
public record BackupFile(ObjectName name, long bytes, Sha256 sha256, Recipients recipients, Optional<String> content) {

    private static final String CONTENT = "content";

    /** What the field adds to a manifest besides its text: its name, four quotes, a colon and a comma. */
    private static final int FIELD_BYTES = CONTENT.length() + 6;

    private static final int CHUNK_BYTES = 1 << 18;

    /** @throws IllegalArgumentException if the length is negative */
    public BackupFile {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes of " + name + ": " + bytes + " (expected: >= 0)");
        }
    }

    /** Creates the entry of a file at the location. */
    public BackupFile(ObjectName name, long bytes, Sha256 sha256, Recipients recipients) {
        this(name, bytes, sha256, recipients, Optional.empty());
    }

    /** Returns a copy that has its stored bytes with it. */
    public BackupFile embedding(byte[] stored) {
        return new BackupFile(
                name, bytes, sha256, recipients, Optional.of(Base64.getEncoder().encodeToString(stored)));
    }

    public boolean isEmbedded() {
        return content.isPresent();
    }

    /** Returns by how many bytes the content lengthens a manifest. */
    public long embeddedBytes() {
        return content.map(text -> text.length() + FIELD_BYTES).orElse(0);
    }

    /** Returns the stored bytes of an embedded file. The caller checks their hash, so that damage in them costs no other file. */
    public Optional<byte[]> embedded() {
        try {
            return content.map(Base64.getDecoder()::decode);
        } catch (IllegalArgumentException e) {
            return Optional.of(new byte[0]); // No file is empty, so its hash shows the damage.
        }
    }

    /** Describes this file as a store would, for a caller that needs no version. */
    public StoredObject asStored() {
        return new StoredObject(name, bytes, "");
    }

    /** Returns the damage of this file if it does not have its hash. */
    public Damage differs() {
        return isEmbedded()
                ? Damage.corrupt(name, "is embedded in the manifest, and has changed there since it was written")
                : Damage.differs(name);
    }

    /** Tells why what is at the location cannot be this file, without reading it; empty if it has the right length. */
    public Optional<Damage> findDamage(Optional<StoredObject> found) {
        if (found.isEmpty()) {
            return Optional.of(Damage.missing(name));
        }
        return found.filter(stored -> stored.bytes() != bytes)
                .map(stored -> Damage.corrupt(name, "has " + stored.bytes() + " bytes, but was written with " + bytes));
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
        content.ifPresent(text -> json.field(CONTENT, text));
    }

    /** Reads a file of a document. The caller gives the name, because a forged document could name a file of another backup. */
    static BackupFile read(JsonObject json, ObjectName name, Recipients recipients) {
        return new BackupFile(
                name,
                json.longValue("bytes"),
                new Sha256(json.string("sha256")),
                recipients,
                json.optionalString(CONTENT));
    }
}
