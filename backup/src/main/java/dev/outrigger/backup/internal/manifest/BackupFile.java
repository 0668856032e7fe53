package dev.outrigger.backup.internal.manifest;

import dev.outrigger.backup.internal.encryption.Recipients;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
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
        return "file: " + name + " is not the one that the manifest vouches for";
    }

    /** Tells why what is at the location cannot be this file, without reading it; empty if it has the right length. */
    public Optional<String> findDamage(Optional<StoredObject> found) {
        if (found.isEmpty()) {
            return Optional.of(missing(name));
        }
        return found.filter(stored -> stored.bytes() != bytes)
                .map(stored -> "file: " + name + " has " + stored.bytes() + " bytes (expected: " + bytes + ")");
    }

    /** Tells whether what was read is the content of this file. */
    public boolean matches(long readBytes, Sha256 readHash) {
        return readBytes == bytes && readHash.equals(sha256);
    }

    void write(JsonWriter json) {
        json.field("file", name.value()).field("bytes", bytes).field("sha256", sha256.hex());
    }

    /** @param name that the file must have: a document is never trusted for it */
    static BackupFile read(JsonObject json, ObjectName name, Recipients recipients) {
        return new BackupFile(name, json.longValue("bytes"), new Sha256(json.string("sha256")), recipients);
    }
}
