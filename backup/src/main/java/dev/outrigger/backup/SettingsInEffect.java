package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.calendar.CronExpression;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.operation.replacement.RestoreWait;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.net.URI;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The values that the backups of a node use, wherever they came from. A setting is in effect if it would change none of them, so the code
 * that applies settings also interprets them here. Immutable.
 */
final class SettingsInEffect {

    private final Set<Location> roots;
    private final Set<Location> onlyRead;
    private final WriterName writer;
    private final S3Settings s3;
    private final ConfiguredPolicies policies;
    private final KeysInEffect keys;
    private final RestoreWait.Mode waitForRestore;
    private final OptionalLong bytesPerSecond;
    private final int parallelShards;

    SettingsInEffect(BackupsBuilder builder) {
        this.roots = Set.copyOf(builder.roots);
        this.onlyRead = Set.copyOf(builder.onlyRead);
        this.writer = builder.writer();
        this.s3 = builder.s3InUse();
        this.policies = builder.policies;
        this.waitForRestore = builder.waitMode();
        this.bytesPerSecond = builder.bytesPerSecond;
        this.parallelShards = builder.parallelShards;
        this.keys = new KeysInEffect(builder.keySources, builder.keys);
    }

    KeysInEffect keys() {
        return keys;
    }

    /**
     * Tells whether the given value of a setting is in effect. An invalid value never is. For the identity file, whose keys can change while the
     * node runs, ask {@link #keys()} instead.
     */
    boolean has(Setting setting, BackupSettings given) {
        try {
            return has(setting, given.values().getOrDefault(setting, ""), given);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean has(Setting setting, String text, BackupSettings given) {
        Settings alone = Settings.of(Map.of(BackupSettings.name(setting), text));
        return switch (setting) {
            case BACKUP_ROOTS -> locations(alone, setting).equals(roots);
            case BACKUP_ONLY_READ -> locations(alone, setting).equals(onlyRead);
            case BACKUP_LOCATION -> TypedValues.is(text, "none") || isLocation(Location.parse(text));
            case BACKUP_WRITER -> text.equals(writer.value());
            case BACKUP_PAUSED -> operatorPolicy(List.of(alone)).paused() == policies.pauseSet();
            case BACKUP_WAIT_FOR_RESTORE -> RestoreWait.Mode.of(TypedValues.flag(text)) == waitForRestore;
            case BACKUP_BYTES_PER_SECOND -> OperatorRateLimit.parse(text).equals(bytesPerSecond);
            case BACKUP_PARALLEL_SHARDS -> Integer.parseInt(text.strip()) == parallelShards;
            case ALLOW_UNCONDITIONAL_STORE -> TypedValues.flag(text) == s3.unconditionalAllowed();
            case S3_ENDPOINT, S3_REGION, S3_ENCRYPTION, S3_KMS_KEY, S3_STORAGE_CLASS, S3_IGNORED_LIFECYCLE_RULE ->
                meaning(new OperatorS3Settings(alone).replace(s3)).equals(meaning(s3));
            case BACKUP_ALLOW_CLEAR -> TypedValues.flag(text) == keys.clearAllowed();
            case BACKUP_ACCEPT_UNSIGNED,
                    BACKUP_SIGNING_KEY_FILE,
                    BACKUP_ACCEPT_SIGNING_KEY_FILE,
                    BACKUP_RECIPIENTS_FILE -> keys.wouldStayWith(alone);
            case BACKUP_AT, BACKUP_EVERY ->
                isInPolicies(
                        given.sources().stream().map(SettingsInEffect::schedule).toList(), given);
            // The cases are not listed, since the enum also has the sidecar's settings, unknown to this module.
            default -> isInPolicies(List.of(alone), given);
        };
    }

    /** Extracts {@code backup-at} and {@code backup-every}. Each clears the other, so they must be compared together. */
    private static Settings schedule(Settings source) {
        Map<String, String> values = new HashMap<>();
        for (Setting setting : List.of(Setting.BACKUP_AT, Setting.BACKUP_EVERY)) {
            source.value(setting).ifPresent(text -> values.put(BackupSettings.name(setting), text));
        }
        return Settings.of(values);
    }

    private static Set<Location> locations(Settings settings, Setting setting) {
        Set<Location> locations = new HashSet<>();
        settings.ifListed(setting, texts -> texts.forEach(text -> locations.add(Location.parse(text))));
        return locations;
    }

    /** Tells whether a policy has this location. If the host has no policy, it is enough that the location is a root. */
    private boolean isLocation(Location location) {
        return policies.policies().isEmpty()
                ? roots.contains(location)
                : policies.at(location).isPresent();
    }

    /** Returns the effective S3 values. AWS environment variables fill the gaps. An AWS profile does not, since only the SDK can read it. */
    private static List<Optional<String>> meaning(S3Settings settings) {
        return List.of(
                settings.endpoint()
                        .map(URI::toString)
                        .or(S3Environment.ofProcess()::endpoint)
                        .map(url -> url.replaceFirst("/+$", "")),
                settings.region().or(S3Environment.ofProcess()::region).or(() -> Optional.of("us-east-1")),
                settings.encryption(),
                settings.kmsKey(),
                settings.storageClass(),
                settings.ignoredLifecycleRule());
    }

    private static OperatorPolicy operatorPolicy(List<Settings> sources) {
        OperatorPolicy operator = new OperatorPolicy();
        sources.forEach(operator::read);
        return operator;
    }

    private boolean isInPolicies(List<Settings> sources, BackupSettings given) {
        OperatorPolicy operator = operatorPolicy(sources);
        // A setting that the policy does not read would change nothing, and so would always seem to be in effect.
        return !operator.isEmpty()
                && policiesMeantBy(given).stream()
                        .allMatch(policy -> meanTheSame(operator.change(policy, policy.location()), policy));
    }

    /** Returns the policy at the given location, or else all. If the host has no policy, returns one that sets nothing. */
    private List<BackupPolicy> policiesMeantBy(BackupSettings given) {
        return Optional.ofNullable(given.values().get(Setting.BACKUP_LOCATION))
                .flatMap(Location::tryParse)
                .flatMap(policies::at)
                .map(List::of)
                .orElse(policies.policies().isEmpty() ? List.of(BackupPolicy.at("s3://example")) : policies.policies());
    }

    /** Compares two policies by meaning, since times and zones have several spellings, such as {@code 02:00} and {@code 0 2 * * *}. */
    private static boolean meanTheSame(BackupPolicy one, BackupPolicy other) {
        return withoutSpellings(one).equals(withoutSpellings(other))
                && one.times()
                        .zone()
                        .normalized()
                        .getRules()
                        .equals(other.times().zone().normalized().getRules())
                && areSameTimes(one.times().backups(), other.times().backups())
                && areSameTimes(one.times().verifications(), other.times().verifications())
                && areSameTimes(one.times().rehearsals(), other.times().rehearsals());
    }

    private static BackupPolicy withoutSpellings(BackupPolicy policy) {
        BackupPolicy plain = policy.timeZone(ZoneId.of("UTC"));
        plain = policy.times().backups().isPresent() ? plain.backupAt("@daily") : plain;
        plain = policy.times().verifications().isPresent() ? plain.verifyAt("@daily") : plain;
        if (ScheduledJob.Kind.VERIFY_ALL.scheduleIn(policy).isEmpty()
                && ScheduledJob.Kind.VERIFY_NEWEST.scheduleIn(policy).isEmpty()) {
            plain = plain.verifyOnlyOnRequest();
        }
        return policy.times().rehearsals().isPresent() ? plain.proveAt("@daily") : plain;
    }

    private static boolean areSameTimes(Optional<String> one, Optional<String> other) {
        return one.equals(other)
                || (one.isPresent()
                        && other.isPresent()
                        && CronExpression.parse(one.get()).hasTimesOf(CronExpression.parse(other.get())));
    }
}
