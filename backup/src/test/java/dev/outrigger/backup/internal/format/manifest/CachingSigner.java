package dev.outrigger.backup.internal.format.manifest;

import dev.outrigger.backup.internal.format.names.BackupId;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decodes each document once. Needs a store that returns the array that was written, as {@link
 * dev.outrigger.backup.internal.store.MemoryStore} does. Used by one thread at a time.
 */
public final class CachingSigner extends ManifestSigner {

    private final Map<byte[], Manifest> decoded = new IdentityHashMap<>();
    private final Map<Manifest, byte[]> encoded = new IdentityHashMap<>();

    private final ManifestSigner signer;

    /** Does not sign, and accepts every manifest. */
    public CachingSigner() {
        this(NONE);
    }

    /** Signs with one key, and accepts another one too. */
    public CachingSigner(SigningKey key, SigningKey accepted) {
        this(with(key).accepting(List.of(accepted)));
    }

    private CachingSigner(ManifestSigner signer) {
        super(Optional.empty(), true);
        this.signer = signer;
    }

    @Override
    public Optional<ManifestSigner> strict() {
        return signer.strict();
    }

    @Override
    byte[] sign(byte[] document) {
        return signer.sign(document);
    }

    @Override
    void verify(byte[] document, boolean hasSignature, String subject) throws BadManifestException {
        signer.verify(document, hasSignature, subject);
    }

    @Override
    public ManifestCodec codec() {
        return new ManifestCodec(this) {

            @Override
            public byte[] encode(Manifest manifest) {
                return encoded.computeIfAbsent(manifest, super::encode);
            }

            @Override
            public Manifest decode(byte[] document, BackupId id) throws BadManifestException {
                Manifest known = decoded.get(document);
                if (known == null || !known.id().equals(id)) {
                    known = super.decode(document, id);
                    decoded.put(document, known);
                }
                return known;
            }
        };
    }
}
