package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.RestorePriority;
import dev.outrigger.backup.internal.jobs.DamageReporter;
import dev.outrigger.backup.internal.jobs.JobStores;
import java.security.SecureRandom;
import java.util.UUID;

/** Creates what the jobs of one node share from its settings. */
final class JobContexts {

    private JobContexts() {}

    static BackupContext backup(BackupsBuilder settings) {
        return new BackupContext(
                settings.nodeId,
                settings.writer(),
                UUID.randomUUID().toString(),
                settings.product,
                settings.source,
                settings.throttle,
                settings.parallelShards,
                settings.compression,
                settings.clock,
                new SecureRandom());
    }

    static RestoreContext restore(BackupsBuilder settings, JobStores jobStores, DamageReporter damageReporter) {
        return new RestoreContext(
                settings.product.name(),
                settings.target,
                jobStores.plans(),
                settings.throttle,
                settings.parallelShards,
                damageReporter,
                new RestorePriority());
    }
}
