package dev.outrigger.backup.spi;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The values of a {@link BackupPolicy} while one of its setters changes them. Used by one thread. */
final class PolicyDraft {

    private final String location;
    String rule;
    Optional<Duration> backupInterval;
    Duration jitter;
    Optional<Duration> verifyEvery;
    Optional<Duration> proveEvery;
    OptionalInt keepLast;
    Optional<Duration> keepFor;
    OptionalInt seriesLength;
    Optional<ZoneId> zone;
    Optional<String> backupTimes;
    Optional<String> verifyTimes;
    Optional<String> proveTimes;
    Optional<Duration> latestDelay;
    boolean verifiesByDefault;
    int daily;
    int weekly;
    int monthly;
    int yearly;
    Set<TableName> shrinkingTables;

    PolicyDraft(BackupPolicy policy) {
        location = policy.location();
        rule = policy.rule();
        backupInterval = policy.backupInterval();
        jitter = policy.jitter();
        verifyEvery = policy.verifyEvery();
        proveEvery = policy.proveEvery();
        keepLast = policy.keepLast();
        keepFor = policy.keepFor();
        seriesLength = policy.seriesLength();
        zone = policy.times().chosenZone();
        backupTimes = policy.times().backups();
        verifyTimes = policy.times().verifications();
        proveTimes = policy.times().rehearsals();
        latestDelay = policy.times().latestDelay();
        verifiesByDefault = policy.times().verifiesByDefault();
        daily = policy.keepPeriods().daily();
        weekly = policy.keepPeriods().weekly();
        monthly = policy.keepPeriods().monthly();
        yearly = policy.keepPeriods().yearly();
        shrinkingTables = policy.shrinkingTables();
    }

    BackupPolicy toPolicy() {
        return new BackupPolicy(
                location,
                rule,
                backupInterval,
                jitter,
                verifyEvery,
                proveEvery,
                keepLast,
                keepFor,
                seriesLength,
                new PlannedTimes(zone, backupTimes, verifyTimes, proveTimes, latestDelay, verifiesByDefault),
                new KeptPeriods(daily, weekly, monthly, yearly),
                shrinkingTables);
    }
}
