package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RecentAdoption;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.ObjectExistsException;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a forgotten setting from deleting backups. What an operator has set is {@linkplain KeepRecord recorded} at the location, and goes on
 * keeping backups for every process that starts without it. The backup protocol has the proof, under "Forgotten settings". The record also
 * tells a copy of a node which of its settings are {@linkplain DeferredSettings lower} than the original's. Immutable.
 *
 * <p>Once a start has recorded {@code none} or the host's value, the operator can remove the setting. But a {@code none} must stay if it turns
 * off the host's time zone or its whole retention rule.
 *
 * @param policy with which this process runs
 * @param ofHost the policy before the operator's settings have changed it
 * @param given the settings that the operator has given to the backups of this process, also with the value {@code none}
 * @param ofSidecar the settings that the operator has given to the sidecar, and that the policy has. The host may have passed them on in its
 *     code. Empty until the sidecar starts. Before that, any value of the host may be the operator's
 */
public record ForgottenSettingGuard(
        BackupPolicy policy, BackupPolicy ofHost, Set<KeepSetting> given, Optional<Set<KeepSetting>> ofSidecar) {

    /** An attempt fails only if another member writes first, and each member writes once in a cleanup. */
    private static final int MAX_ATTEMPTS = 10;

    public ForgottenSettingGuard {
        given = Set.copyOf(given);
    }

    /** Creates the guard of a process whose host does not pass settings of the sidecar on in its code. */
    public ForgottenSettingGuard(BackupPolicy policy, BackupPolicy ofHost, Set<KeepSetting> given) {
        this(policy, ofHost, given, Optional.of(Set.of()));
    }

    /**
     * A setting that has a recorded value, and that this process was not given.
     *
     * @param ofHost the value that the host's code has in its place, if it has one
     */
    public record Forgotten(KeepSetting setting, String recorded, Optional<String> ofHost) {}

    /** Returns the guard of a policy that no operator has changed. */
    public static ForgottenSettingGuard unchanged(BackupPolicy policy) {
        return new ForgottenSettingGuard(policy, policy, Set.of());
    }

    /**
     * Returns the guard of a process that is started with further settings.
     *
     * @param changed the policy with their values
     * @throws IllegalArgumentException if the policy has no valid rule
     */
    public ForgottenSettingGuard with(BackupPolicy changed, Set<KeepSetting> further) {
        RetentionRule.of(changed);
        Set<KeepSetting> all = new HashSet<>(given);
        all.addAll(further);
        return new ForgottenSettingGuard(changed, ofHost, all, ofSidecar);
    }

    /** @param names of the sidecar's settings whose values the policy has; empty until the sidecar starts */
    ForgottenSettingGuard withSidecar(Optional<Set<String>> names) {
        return new ForgottenSettingGuard(policy, ofHost, given, names.map(KeepSetting::among));
    }

    /**
     * Records the given settings, unless the location has these values already. The values of forgotten settings stay.
     *
     * @return the settings that were not recorded
     */
    public Optional<DeferredSettings> record(BackupRepository repository, BackupContext context)
            throws IOException, UnreadableKeepRecordException {
        WriterName writer = context.writer();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            KeepRecord last = read(repository, writer);
            Optional<DeferredSettings> deferred = deferred(last, repository, context);
            Map<KeepSetting, String> next = valuesAfter(last);
            deferred.ifPresent(lower -> lower.values()
                    .keySet()
                    .forEach(setting ->
                            next.compute(setting, (same, any) -> last.values().get(setting))));
            try {
                if (!next.equals(last.values())) {
                    last.writeNext(repository, next);
                }
                return deferred;
            } catch (ObjectExistsException e) {
                // The values of the other process must reach the next generation too.
            }
        }
        throw new StoreException(
                StoreException.Kind.WAIT,
                "Other nodes keep changing the retention settings that are recorded at " + repository.location(),
                "Give all nodes of writer " + writer + " the same backup-keep settings.");
    }

    private Map<KeepSetting, String> valuesAfter(KeepRecord last) {
        Map<KeepSetting, String> next = new EnumMap<>(KeepSetting.class);
        next.putAll(ofSidecar.isPresent() ? forgottenValues(last) : last.values());
        // Also a "none" that the host has passed on, since its code may have a value without that setting.
        ofSidecar.orElse(Set.of()).forEach(setting -> next.put(setting, setting.valueIn(policy)));
        for (KeepSetting setting : given) {
            // "none" matters only where it removes a value of the host.
            if (valueIn(policy, setting).isPresent() || valueIn(ofHost, setting).isPresent()) {
                next.put(setting, setting.valueIn(policy));
            } else {
                next.remove(setting);
            }
        }
        if (RetentionRule.of(policy).isEmpty() && next.keySet().equals(Set.of(KeepSetting.TIME_ZONE))) {
            next.clear(); // Without a rule, the zone keeps nothing.
        }
        return next;
    }

    /**
     * Returns the rule that keeps what the policy keeps, and what it would keep with the forgotten settings; empty if all backups stay. A deletion
     * must call this after it has found the standing of the backups, so that it knows of each adoption that has made one count.
     */
    public Optional<RetentionRule> rule(BackupRepository repository, BackupContext context)
            throws IOException, UnreadableKeepRecordException {
        KeepRecord last = read(repository, context.writer());
        Map<KeepSetting, String> forgotten = forgottenValues(last);
        Optional<DeferredSettings> deferred = deferred(last, repository, context);
        return RetentionRule.of(policy)
                .flatMap(own -> forgotten.isEmpty()
                        ? Optional.of(own)
                        : ruleWith(forgotten).map(own::union))
                .map(rule -> rule.withDeferred(deferred));
    }

    /** Compares the given settings with those of the original: the recorded values, and otherwise those in the host's code. */
    private Optional<DeferredSettings> deferred(KeepRecord last, BackupRepository repository, BackupContext context)
            throws IOException {
        Optional<RecentAdoption> adoption = context.ownership().recentAdoption(repository.location());
        if (adoption.isEmpty()) {
            return Optional.empty();
        }
        Map<KeepSetting, String> original = new EnumMap<>(KeepSetting.class);
        Stream.of(KeepSetting.values()).forEach(setting -> original.put(setting, setting.valueIn(ofHost)));
        original.putAll(last.values());
        // A host that passes a setting on in its code hides the value that it would have without that setting.
        Set<KeepSetting> unknown = new HashSet<>(ofSidecar.orElse(Set.of()));
        unknown.removeIf(setting -> given.contains(setting) || last.values().containsKey(setting));
        Map<KeepSetting, String> lower = Stream.of(KeepSetting.values())
                .filter(setting -> unknown.contains(setting) || (isGiven(setting) && isLower(setting, original)))
                .collect(Collectors.toMap(setting -> setting, setting -> setting.valueIn(policy)));
        // The first start of a node must record its settings, even before it has searched the location.
        if (lower.isEmpty() || repository.index().entries(context.writer()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new DeferredSettings(lower, ruleWith(original).filter(any -> unknown.isEmpty()), adoption.get()));
    }

    /** Tells whether the value of the policy could lose a backup that other values keep, or removes their last setting. */
    private boolean isLower(KeepSetting setting, Map<KeepSetting, String> values) {
        Map<KeepSetting, String> changed = new EnumMap<>(values);
        changed.put(setting, setting.valueIn(policy));
        Optional<RetentionRule> before = ruleWith(values);
        Optional<RetentionRule> after = ruleWith(changed);
        if (before.isEmpty() || after.isEmpty()) {
            return before.isPresent() || after.isPresent();
        }
        return !after.get().union(before.get()).equals(after.get());
    }

    /** Returns the settings that the operator should set again. */
    public List<Forgotten> forgotten(BackupRepository repository, WriterName writer)
            throws IOException, UnreadableKeepRecordException {
        return forgottenValues(read(repository, writer)).entrySet().stream()
                .map(each -> new Forgotten(each.getKey(), each.getValue(), valueIn(ofHost, each.getKey())))
                .toList();
    }

    private KeepRecord read(BackupRepository repository, WriterName writer)
            throws IOException, UnreadableKeepRecordException {
        return KeepRecord.read(repository, writer, new RuleName(policy.rule()));
    }

    /** Returns the recorded values whose settings were not given, unless the host's code has taken their place. */
    private Map<KeepSetting, String> forgottenValues(KeepRecord record) {
        Map<KeepSetting, String> absent = new EnumMap<>(KeepSetting.class);
        record.values().forEach((setting, value) -> {
            if (!isGiven(setting) && !value.equals(setting.valueIn(policy))) {
                absent.put(setting, value);
            }
        });
        if (absent.containsValue(KeepSetting.NONE) && ruleWith(absent).isPresent()) {
            // The host's value keeps more than "none", unless that has removed the whole rule.
            absent.values().removeIf(KeepSetting.NONE::equals);
        }
        return absent;
    }

    private boolean isGiven(KeepSetting setting) {
        return given.contains(setting) || ofSidecar.orElse(Set.of()).contains(setting);
    }

    private Optional<RetentionRule> ruleWith(Map<KeepSetting, String> values) {
        BackupPolicy empty = BackupPolicy.at(policy.location()).rule(policy.rule());
        BackupPolicy changed = policy.times()
                .backups()
                .map(empty::backupAt)
                .or(() -> policy.backupInterval().map(interval -> empty.backupEvery(interval, Duration.ZERO)))
                .orElse(empty);
        for (KeepSetting setting : KeepSetting.values()) {
            changed = setting.addTo(changed, values.getOrDefault(setting, setting.valueIn(policy)));
        }
        return RetentionRule.forUnion(changed); // The schedule may be forgotten too.
    }

    private static Optional<String> valueIn(BackupPolicy policy, KeepSetting setting) {
        return Optional.of(setting.valueIn(policy)).filter(value -> !value.equals(setting.defaultValue()));
    }
}
