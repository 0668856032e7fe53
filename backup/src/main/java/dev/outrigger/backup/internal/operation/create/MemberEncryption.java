package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.cluster.NodeAddress;
import java.util.Optional;

/**
 * What another member tells a coordinator that has no recipients.
 *
 * @param restored the backup of the last restore that the member has coordinated, unless it has made a backup since
 */
public record MemberEncryption(NodeAddress member, boolean hasRecipients, Optional<BackupReference> restored) {}
