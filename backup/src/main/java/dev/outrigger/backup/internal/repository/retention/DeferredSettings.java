package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.RecentAdoption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Settings of an operator that keep less than those of the node whose backups a restore has just adopted. This node may be a copy of that
 * <em>original</em>, so they are neither recorded nor applied to these backups yet. Immutable.
 *
 * @param values of the lower settings; not empty
 * @param original the rule of the original; empty if it keeps all backups, or is not known
 */
public record DeferredSettings(
        Map<KeepSetting, String> values, Optional<RetentionRule> original, RecentAdoption adoption) {

    public DeferredSettings {
        values = Collections.unmodifiableMap(new EnumMap<>(values));
    }

    /** Tells whether a backup is one of the adopted ones. */
    boolean spare(WriterBackup backup) {
        return !backup.contents().time().isAfter(adoption.newestBackup());
    }

    /** Returns whole sentences for the log and the preview. */
    public String describe() {
        return "For now, " + describeValues()
                + " is neither recorded nor applied to the backups that this node has found at the location, since it may be"
                + " a copy of a node that keeps more. That ends "
                + adoption.endsAt()
                        .map(end -> "at " + seconds(end) + ", ")
                        .orElse("when the replacement notice is dismissed, or ")
                + RecentAdoption.PERIOD.toDays() + " days after the restore. A request can still delete these backups.";
    }

    /** Returns words for the list of backups. */
    String describeWait() {
        return describeValues() + " does not apply to backups from before the restore until "
                + adoption.endsAt()
                        .map(end -> seconds(end).toString())
                        .orElse(RecentAdoption.PERIOD.toDays() + " days after it")
                + ", since this node may be a copy";
    }

    private String describeValues() {
        return values.entrySet().stream()
                .map(setting -> setting.getKey().key() + "=" + setting.getValue())
                .collect(Collectors.joining(" with "));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
