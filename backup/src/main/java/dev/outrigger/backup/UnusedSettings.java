package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.JobRestrictions;
import dev.outrigger.backup.internal.repository.retention.KeepSetting;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Finds the settings that the sidecar was given, and whose values the backups do not use. Reports them as the check
 * {@code backup-settings}, and activates the {@link JobRestrictions}. Safe for use by many threads.
 */
final class UnusedSettings implements HealthCheck {

    private static final String REMEDY = "Change the host so that it also passes its settings to"
            + " BackupsBuilder.settings(), as the last call before open(), and restart the node."
            + " If these settings are not wanted, remove them and restart";

    private final SettingsInEffect inEffect;
    private final JobRestrictions restrictions;
    private volatile Set<Setting> unused = Set.of();

    /** Asked in each check, since private keys come and go while the node runs. */
    private volatile BooleanSupplier isIdentityFileUsed = () -> true;

    UnusedSettings(BackupsBuilder builder) {
        this.inEffect = new SettingsInEffect(builder);
        this.restrictions = builder.policies.restrictions();
    }

    /** Called when the sidecar starts. May read key files. */
    void compare(BackupSettings given) {
        Map<Setting, String> values = given.values();
        String identityFile = values.remove(Setting.BACKUP_IDENTITY_FILE);
        List<Setting> used = values.keySet().stream()
                .filter(setting -> inEffect.has(setting, given))
                .toList();
        used.forEach(values::remove);
        restrictions.activate(new JobRestrictions.Active(
                clearRefusal(values),
                TypedValues.is(values.getOrDefault(Setting.BACKUP_PAUSED, ""), "true"),
                retentionStop(values.keySet())));
        unused = Set.copyOf(values.keySet());
        isIdentityFileUsed = identityFile == null ? () -> true : inEffect.keys().identityTest(identityFile);
    }

    private Optional<String> clearRefusal(Map<Setting, String> differing) {
        // A blank value also asks for encryption: it comes from an empty variable, and does not mean "none".
        boolean wanted = !TypedValues.is(differing.getOrDefault(Setting.BACKUP_RECIPIENTS_FILE, "none"), "none");
        return wanted && !inEffect.keys().encrypt()
                ? Optional.of("This node writes no unencrypted backup, since its sidecar was given"
                        + " backup-recipients-file and its backups have no recipients. " + REMEDY + ".")
                : Optional.empty();
    }

    private static Optional<String> retentionStop(Set<Setting> differing) {
        List<Setting> ofRetention =
                differing.stream().filter(UnusedSettings::decidesWhatStays).toList();
        return ofRetention.isEmpty()
                ? Optional.empty()
                : Optional.of("the backups do not use the sidecar's " + BackupSettings.names(ofRetention));
    }

    /** Without its own writer name, a copy of a node would apply its retention rule to the backups of the original. */
    private static boolean decidesWhatStays(Setting setting) {
        return setting == Setting.BACKUP_WRITER
                || setting == Setting.BACKUP_PAUSED
                || KeepSetting.named(BackupSettings.name(setting)).isPresent();
    }

    /** May read the private keys. */
    @Override
    public HealthResult check() {
        Set<Setting> all = EnumSet.noneOf(Setting.class);
        all.addAll(unused);
        if (!isIdentityFileUsed.getAsBoolean()) {
            all.add(Setting.BACKUP_IDENTITY_FILE);
        }
        if (all.isEmpty()) {
            return HealthResult.healthy();
        }
        return HealthResult.unhealthy("The backups do not use the values that the sidecar was given for "
                        + BackupSettings.names(all) + consequences() + ".")
                .withAction(REMEDY + ".");
    }

    private String consequences() {
        JobRestrictions.Active active = restrictions.active();
        List<String> stopped = new ArrayList<>();
        if (active.clearRefusal().isPresent()) {
            stopped.add("makes no backups");
        }
        if (active.pause()) {
            stopped.add("runs no scheduled jobs");
        }
        if (active.retentionStop().isPresent()) {
            stopped.add("deletes nothing by retention");
        }
        return stopped.isEmpty() ? "" : ", so this node " + String.join(" and ", stopped);
    }
}
