package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The settings of backups that a sidecar was given. The sidecar does not apply them, but they show what the operator wants. Immutable.
 *
 * @param sources in the order of the host's calls; a later value replaces an earlier one
 */
public record BackupSettings(List<Settings> sources) {

    public static final BackupSettings NONE = new BackupSettings(List.of());

    /** The check that fails while one of these settings has no effect. */
    public static final String CHECK = "backup-settings";

    /** The check may read two key files, so its timeout is longer than both of theirs together. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().nonCritical().timeout(Duration.ofSeconds(15));

    public BackupSettings {
        sources = List.copyOf(sources);
    }

    /** Returns the name of a setting in maps and files. {@code Setting.key} does the same, but would become API if it were public. */
    public static String name(Setting setting) {
        return setting.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Lists the names of settings for a message. Omits the values, since an operator may have put a secret into any of them. */
    public static String names(Collection<Setting> settings) {
        return settings.stream().map(BackupSettings::name).sorted().collect(Collectors.joining(", "));
    }

    /** Returns the last value of each setting of backups, keys and S3 that is set. Nothing has checked these values. */
    public Map<Setting, String> values() {
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            if (isOfBackups(setting)) {
                for (Settings source : sources) {
                    source.value(setting).ifPresent(text -> values.put(setting, text));
                }
            }
        }
        return values;
    }

    /** Tells whether the module {@code backup} applies a setting. The name decides, and the sidecar applies all other settings. */
    public static boolean isOfBackups(Setting setting) {
        return setting.name().startsWith("BACKUP_")
                || setting.name().startsWith("S3_")
                || setting == Setting.ALLOW_UNCONDITIONAL_STORE;
    }

    /** Returns the check for a sidecar that has no backups; empty if the settings only turn things off. */
    public Optional<HealthCheck> checkWithoutBackups() {
        Map<Setting, String> unused = values();
        unused.remove(Setting.BACKUP_PAUSED);
        unused.values().removeIf(text -> TypedValues.is(text, "none") || TypedValues.is(text, "false"));
        if (unused.isEmpty()) {
            return Optional.empty();
        }
        HealthResult result = HealthResult.unhealthy(
                        "this sidecar has no backups, so these settings have no effect: " + names(unused.keySet()))
                .withAction("Remove these settings, or change the host so that it installs Backups in this sidecar."
                        + " Then restart the node.");
        return Optional.of(() -> result);
    }
}
