package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobRestrictions;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backup policies of all locations. Only the {@link JobRestrictions} change.
 *
 * @param policies at most one for each location
 * @param pauseSet whether the settings of the backups stop all schedules and retention rules
 * @param ambiguousUnit whether the operator has written the interval of backups with the unit {@code m}, which other tools read as months
 * @param restrictions what the settings of the sidecar, or the wait for a restore, forbid
 */
public record ConfiguredPolicies(
        List<BackupPolicy> policies, boolean pauseSet, boolean ambiguousUnit, JobRestrictions restrictions) {

    /** Tells people of the pause. */
    public static final String PAUSED =
            "backups are paused by the setting backup-paused: nothing scheduled runs, and no retention rule deletes";

    /** @throws IllegalArgumentException if a location has two policies, or a retention rule is malformed */
    public ConfiguredPolicies {
        policies = List.copyOf(policies);
        Set<String> locations = new HashSet<>();
        for (BackupPolicy policy : policies) {
            if (!locations.add(policy.location())) {
                throw new IllegalArgumentException(
                        "policy: '" + policy.location() + "' (expected: one policy for each location)");
            }
            RetentionRule.of(policy);
        }
    }

    /** Creates policies that are not paused. */
    public ConfiguredPolicies(List<BackupPolicy> policies) {
        this(policies, false);
    }

    /** Creates policies without active restrictions. */
    public ConfiguredPolicies(List<BackupPolicy> policies, boolean pauseSet) {
        this(policies, pauseSet, false, new JobRestrictions());
    }

    /** Tells whether all schedules and retention rules are stopped. Ask at each use, since the restrictions change. */
    public boolean paused() {
        return isPausedByOperator() || restrictions.waitsForRestore();
    }

    private boolean isPausedByOperator() {
        return pauseSet || restrictions.active().pause();
    }

    /** Tells people why backups are {@link #paused}. */
    public String describePause() {
        return isPausedByOperator()
                ? PAUSED
                : "backups are paused while backup-wait-for-restore keeps the node unready: nothing scheduled runs, and no retention rule deletes";
    }

    /** Returns why no retention rule deletes now, as a clause that can follow "while". */
    private Optional<String> suspension() {
        return paused()
                ? Optional.of("backups are paused")
                : restrictions.active().retentionStop();
    }

    /** Returns the warning of a cleanup while no retention rule deletes. */
    public Optional<String> suspensionWarning() {
        return paused() ? Optional.of(describePause()) : suspension().map("no retention rule deletes while "::concat);
    }

    public Optional<BackupPolicy> at(Location location) {
        return policies.stream()
                .filter(policy -> policy.location().equals(location.toString()))
                .findFirst();
    }

    /** Returns the name of the retention rule for scheduled backups at a location; empty if there is no policy. */
    public Optional<RuleName> rule(Location location) {
        return at(location).map(BackupPolicy::rule).map(RuleName::new);
    }

    /** Returns the retention rule of a location, if it has one. */
    public Optional<RetentionRule> retention(Location location) {
        return at(location).flatMap(RetentionRule::of).map(rule -> rule.withSuspension(suspension()));
    }

    /** Returns the policy of a location if its rule may be recorded and applied now. A pause records nothing, so an operator can try settings out. */
    public Optional<BackupPolicy> active(Location location) {
        return suspension().isPresent() ? Optional.empty() : at(location);
    }

    /** Returns the retention rule of a location with its safeguards, to tell people which backups stay. */
    public Optional<RetentionRule> recordedRetention(BackupRepository repository, BackupContext context)
            throws IOException {
        Optional<RetentionRule> own = retention(repository.location());
        if (own.isEmpty()) {
            return own;
        }
        try {
            return KeepRecord.read(
                            repository,
                            context.writer(),
                            at(repository.location()).orElseThrow())
                    .rule(context)
                    .map(rule -> rule.withSuspension(suspension()));
        } catch (UnreadableKeepRecordException e) {
            return own.map(rule -> rule.withSuspension(Optional.of("the recorded retention settings cannot be read")));
        }
    }

    /** Returns how many backups of a rule share their pieces at a location; 0 if they are full backups. */
    public int seriesLength(Location location, RuleName rule) {
        return at(location)
                .filter(policy -> policy.rule().equals(rule.value()))
                .map(policy -> policy.seriesLength().orElse(0))
                .orElse(0);
    }

    /** Returns the schedule of the backups at a location, even while they are paused. */
    public Optional<Schedule> schedule(Location location) {
        return at(location).flatMap(RetentionRule::schedule);
    }

    /** Returns the longest time for which a restore keeps the earlier backups at any location. */
    public Duration longestRestoreProtection() {
        return policies.stream()
                .map(RestoreProtection::period)
                .max(Comparator.naturalOrder())
                .orElse(RestoreProtection.MIN_PERIOD);
    }

    /** Returns the locations that have a policy. */
    public List<Location> locations() {
        List<Location> locations = new ArrayList<>();
        policies.forEach(policy -> locations.add(Location.parse(policy.location())));
        return locations;
    }
}
