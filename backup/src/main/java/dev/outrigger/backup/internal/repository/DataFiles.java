package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.repository.pieces.StoredFileReader;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The archives and the metadata of tables at one location, and the keys that encrypt them. Safe for use by many threads.
 *
 * <p>Whether there is a key follows from the recipients of a file, before it is read. The host is asked for its keys only once, so they cannot
 * change in between. That is why a missing key never looks like damage, and each failure to decrypt is damage.
 */
public final class DataFiles {

    /** An upper bound for the bytes that encryption with age adds to the largest metadata. */
    private static final int MAX_ENCRYPTION_BYTES = 64 << 10;

    private final ObjectStore store;
    private final EncryptionKeys encryption;
    private @Nullable Identities identities; // guarded by this

    DataFiles(ObjectStore store, EncryptionKeys encryption) {
        this.store = store;
        this.encryption = encryption;
    }

    /** Returns to whom new files are encrypted. */
    public Recipients recipients() {
        return encryption.recipients();
    }

    /** Tells whether this node can read the content of files with some recipients. */
    public boolean canRead(Recipients recipients) {
        return identities(recipients).canRead(recipients);
    }

    /** Rejects a request with {@code UNUSABLE} if this node has no key for files with some recipients. */
    public void requireKey(Recipients recipients) throws RejectedRequestException {
        if (!canRead(recipients)) {
            throw new RejectedRequestException(Reason.UNUSABLE, describeMissingKey(recipients));
        }
    }

    /** Returns why the private keys were unusable when a file has needed them. */
    public synchronized Optional<String> keyFault() {
        return identities == null ? Optional.empty() : identities.fault();
    }

    private String describeMissingKey(Recipients recipients) {
        Identities keys = identities(recipients);
        if (keys.fault().isPresent()) {
            return Sentences.join(keys.fault().get())
                    + " Until that is corrected, this node cannot restore or test the backup,"
                    + " which needs the private key of " + String.join(" or ", recipients.keys()) + ".";
        }
        List<String> own = keys.recipients();
        return Sentences.join(
                "This node cannot restore or test the backup, which is encrypted to "
                        + String.join(" or ", recipients.keys()) + ": it has "
                        + (own.isEmpty() ? "no private key" : "only the private key of " + String.join(", ", own)),
                "Put a private key that fits into its backup-identity-file (or the application's code: decryptWith)."
                        + " Restart the node only if that setting is new",
                String.join(" ", keys.notes()));
    }

    /** Returns the keys for a view of the location, so that the host is still asked only once. */
    EncryptionKeys sameKeys() {
        return new EncryptionKeys(encryption.recipients(), this::identities);
    }

    private Identities identities(Recipients needed) {
        return needed.encrypt() ? identities() : Identities.NONE;
    }

    private synchronized Identities identities() {
        if (identities == null) {
            identities = encryption.identities().get();
        }
        return identities;
    }

    /** Returns what turns the stored bytes of a file into its content. */
    UnaryOperator<InputStream> decryption(BackupFile file) throws MissingKeyException {
        Identities keys = identities(file.recipients());
        if (!keys.canRead(file.recipients())) {
            throw new MissingKeyException(describeMissingKey(file.recipients()));
        }
        return stored -> keys.decrypting(stored, file.recipients());
    }

    /** Decrypts a small document with keys that this node {@linkplain #canRead has}. */
    byte[] decrypt(byte[] stored, Recipients recipients) throws IOException {
        return identities(recipients)
                .decrypting(new ByteArrayInputStream(stored), recipients)
                .readAllBytes();
    }

    /** Writes the stored bytes of a table's metadata under a name that is free. */
    public StoredObject writeMetadata(ObjectName name, byte[] content) throws IOException {
        return store.putIfAbsent(name, content);
    }

    /**
     * Reads the metadata of a table in a backup.
     *
     * @throws MissingKeyException if this node lacks the key
     * @throws BadManifestException if the document is missing, or differs from the manifest's hash
     * @throws IOException if the store fails
     */
    public TableMetadata metadata(ManifestTable table) throws IOException, BadManifestException {
        BackupFile file = table.metadata()
                .orElseThrow(() -> new BadManifestException("table " + table.name() + " is not in the backup"));
        UnaryOperator<InputStream> decryption = decryption(file);
        byte[] stored = StoredFileReader.of(store, file)
                .read(TableMetadata.MAX_BYTES + MAX_ENCRYPTION_BYTES)
                .orElseThrow(() -> new BadManifestException(Damage.missing(file.name())));
        if (!file.matches(stored.length, Sha256.of(stored))) {
            throw new BadManifestException(file.differs());
        }
        TableMetadata metadata = file.recipients().encrypt()
                ? decrypt(decryption.apply(new ByteArrayInputStream(stored)), file, table.name())
                : TableMetadata.decode(stored, table.name());
        boolean same = metadata.shards().stream()
                .map(ShardDescription::id)
                .toList()
                .equals(table.shards().stream().map(ManifestShard::id).toList());
        if (!same) {
            throw new BadManifestException("table " + table.name() + ": metadata and manifest differ in their shards");
        }
        return metadata;
    }

    private static TableMetadata decrypt(InputStream content, BackupFile file, TableName table)
            throws BadManifestException {
        try {
            return TableMetadata.decode(content.readAllBytes(), table);
        } catch (IOException | RuntimeException | BadManifestException e) {
            throw new BadManifestException(undecryptable(file));
        }
    }

    /** Returns the damage of an encrypted file. Its reason is stored at the location, so it quotes nothing of the content. */
    static Damage undecryptable(BackupFile file) {
        return Damage.corrupt(file.name(), "cannot be decrypted, or has changed since it was written");
    }

    /** Reads every stored byte of a file, and tells whether it has the expected length and hash. Needs no key. */
    public boolean matchesHash(BackupFile file, TransferControl transferControl)
            throws IOException, InterruptedException {
        Optional<InputStream> found = StoredFileReader.of(store, file).open(file.bytes());
        return found.isPresent() && file.matches(found.get(), transferControl);
    }
}
