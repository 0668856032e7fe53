package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.spi.TableName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Why a backup stays. {@link Protections} finds the reasons, and {@link RetentionText} has their words. Immutable. */
public sealed interface KeepReason {

    /** The node's present data has neither made nor adopted the backup. */
    record Foreign() implements KeepReason {}

    /** The backup was made for no rule, or for one that this node does not have. */
    record NoRule(Optional<RuleName> rule) implements KeepReason {}

    /** The backup has a table from before immutable files changed. */
    record BeforeChange(CopyBeforeChange copy) implements KeepReason {}

    /**
     * The calendar of the rule keeps the backup.
     *
     * @param periods the settings and periods that keep the backup
     * @param lastCopy that would keep the backup without the calendar. A period can last for years, and must not hide that newer backups
     *     lack a table
     */
    record Calendar(String periods, Optional<LastCopy> lastCopy) implements KeepReason {}

    /** Too few good backups of the rule are newer. */
    record Recent(RetentionRule rule, long newerGood) implements KeepReason {}

    /**
     * The backup has a copy of a table that must stay.
     *
     * @param missing a table of the backup that no newer backup has
     */
    record LastCopy(Kind kind, TableName table, Optional<TableName> missing) implements KeepReason {

        /** Which copy of the table the backup has. */
        public enum Kind {
            GOOD,
            VERIFIED,
            /** The backup is not verified, and its series has damage. */
            GOOD_UNLESS_SERIES_DAMAGED_IT,
            /** Not all its damage is known. */
            POSSIBLY_GOOD,
            /** Not all its damage is known. */
            POSSIBLY_VERIFIED,
            /** No backup has a good copy. */
            DAMAGED
        }
    }

    /** The backup has a last copy if only foreign backups count. */
    record AmongForeign(LastCopy copy) implements KeepReason {}

    /** The backup has a last copy if only the backups of its {@linkplain DataLossHistory#hold hold} count. */
    record Held(LastCopy copy) implements KeepReason {}

    /** The backup is from before the replacement notice that shows now. */
    record BeforeNotice() implements KeepReason {}

    /**
     * The backup is not as old as the rule demands.
     *
     * @param isAgeKnown whether the store has told when it received this backup and the newest one
     */
    record Young(Duration minAge, boolean isAgeKnown) implements KeepReason {}

    /**
     * The rule alone would delete the backup.
     *
     * @param all not empty. Each ends in its own way, so people need to know all
     */
    record Safeguarded(List<Safeguard> all) implements KeepReason {}

    /** One of the {@link Safeguards}. */
    sealed interface Safeguard {}

    /**
     * The rule has become stricter.
     *
     * @param reason why the recorded rule keeps the backup; empty if that keeps all backups
     */
    record EarlierRule(Optional<KeepReason> reason) implements Safeguard {}

    /**
     * A table has shrunk.
     *
     * @param isBefore whether the backup is from before the fall. Otherwise it shows the fall
     */
    record Shrunk(ShrunkTables.Fall fall, boolean isBefore) implements Safeguard {}

    /**
     * There was a restore.
     *
     * @param restore the time of the first one that has followed the backup
     */
    record BeforeRestore(Instant restore, Duration period) implements Safeguard {}

    /**
     * The backup stays if the interim backups of a loss do not count.
     *
     * @param isLatest whether no real backup has followed them
     */
    record WithoutInterim(KeepReason reason, boolean isLatest) implements KeepReason {}
}
