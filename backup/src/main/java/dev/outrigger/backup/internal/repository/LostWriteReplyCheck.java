package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Finds the object of a write that has failed, and has taken effect all the same. The content decides. Where it matters who has written a
 * file, its name or its content has a random token of the writer.
 */
final class LostWriteReplyCheck {

    private LostWriteReplyCheck() {}

    /** Returns the object if it has the expected content, after making it durable. */
    static Optional<StoredObject> find(ObjectStore store, ObjectName name, ObjectStore.Content content)
            throws IOException {
        Optional<StoredObject> object = store.stat(name);
        Optional<InputStream> stored = object.isEmpty() ? Optional.empty() : store.read(name);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = stored.get()) {
            if (!MessageDigest.isEqual(hash(in::transferTo), hash(content))) {
                return Optional.empty();
            }
        }
        store.force();
        return object;
    }

    private static byte[] hash(ObjectStore.Content content) throws IOException {
        MessageDigest digest = Digests.sha256();
        content.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return digest.digest();
    }
}
