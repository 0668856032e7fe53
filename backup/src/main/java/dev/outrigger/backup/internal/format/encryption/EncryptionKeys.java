package dev.outrigger.backup.internal.format.encryption;

import java.util.function.Supplier;

/**
 * The keys of a node.
 *
 * @param recipients to which it encrypts new backups
 * @param identities returns its private keys as they are now; none if they cannot be read. Never throws
 */
public record EncryptionKeys(Recipients recipients, Supplier<Identities> identities) {

    public static final EncryptionKeys NONE = of(Recipients.NONE, Identities.NONE);

    /** Returns keys that never change. */
    public static EncryptionKeys of(Recipients recipients, Identities identities) {
        return new EncryptionKeys(recipients, () -> identities);
    }
}
