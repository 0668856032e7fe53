package dev.outrigger.backup;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.Location;
import dev.outrigger.backup.store.S3Location;

/** Checks what no single setter of a {@link BackupsBuilder} can: whether its settings fit together. */
final class BackupsValidation {

    private BackupsValidation() {}

    /** Throws an {@link IllegalArgumentException} that names the first setting that does not fit. */
    static void check(BackupsBuilder settings, boolean isMember) {
        if (settings.roots.isEmpty()) {
            throw new IllegalArgumentException("root: none (expected: at least one location for backups)");
        }
        settings.roots.forEach(BackupsValidation::requireSupported);
        if (isMember && settings.plans.isEmpty()) {
            throw new IllegalArgumentException("plans: none (expected: a store that all members of the cluster share)");
        }
        if (isMember && settings.writer.isEmpty()) {
            throw new IllegalArgumentException("writer: none (expected: the name of the cluster)");
        }
        settings.writer(); // A node id can be too long for the name of a writer.
        settings.keys.check(settings.policies.policies());
        for (BackupPolicy policy : settings.policies.policies()) {
            Location location = Location.parse(policy.location());
            if (settings.roots.stream().noneMatch(root -> root.contains(location))) {
                throw new IllegalArgumentException(
                        "policy: '" + location + "' (expected: at or under one of the roots " + settings.roots + ")");
            }
            if (policy.backupInterval().isPresent() && settings.isOnlyRead(location)) {
                throw new IllegalArgumentException(
                        "policy: '" + location + "' is only read (expected: no backupEvery there, or no onlyRead)");
            }
        }
    }

    /** A directory bucket lists names in no order, and takes no Content-MD5. */
    private static void requireSupported(Location root) {
        if (root instanceof S3Location s3 && s3.bucket().matches(".*--xa?-s3")) {
            throw new IllegalArgumentException("root: '" + root
                    + "' is in a directory bucket of S3 Express One Zone (expected: a general purpose bucket)");
        }
    }
}
