package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectStore;

/** Opens repositories on the stores of tests. */
public final class TestRepository {

    public static final Location MEMORY = Location.parse("s3://memory");

    private TestRepository() {}

    /** Returns a repository without a signing key. */
    public static BackupRepository repository(ObjectStore store) {
        return repository(store, ManifestSigner.NONE);
    }

    public static BackupRepository repository(ObjectStore store, ManifestSigner signer) {
        return new BackupRepository(MEMORY, store, signer, EncryptionKeys.NONE);
    }
}
