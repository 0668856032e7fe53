package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.KeepReason;
import dev.outrigger.backup.internal.repository.retention.KeepRecord;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Keep;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a cleanup would do with the backups of this node's writer. It decides with the code of the cleanup, but only reads the location.
 *
 * @param rule with its safeguards; empty if all backups stay
 * @param backups the newest first
 * @param keptByEarlierRule how many backups stay only until an operator acknowledges the stricter rule
 */
public record RetentionPreview(Optional<RetentionRule> rule, List<Entry> backups, long keptByEarlierRule) {

    /**
     * One backup.
     *
     * @param hasRule whether it was made for the rule of the location, so that its settings apply
     * @param whyKept for people; empty if the cleanup would delete the backup
     */
    public record Entry(BackupId id, Instant time, boolean hasRule, Optional<String> whyKept) {}

    /**
     * Reads the backups, and applies a policy to them.
     *
     * @throws RejectedRequestException with {@code UNUSABLE} if a cleanup would delete nothing because a record is unreadable
     * @throws IOException if the store fails
     */
    public static RetentionPreview of(BackupContext context, BackupRepository repository, BackupPolicy policy)
            throws IOException, RejectedRequestException {
        Optional<RetentionRule> rule;
        List<WriterBackup> backups;
        try {
            rule = KeepRecord.read(repository, context.writer(), policy).rule(context);
            backups = WriterBackups.cached(context, repository).readFor(rule);
        } catch (UnreadableKeepRecordException e) {
            throw unreadable(e, UnreadableKeepRecordException.REMEDY);
        } catch (BadManifestException e) {
            throw unreadable(e, "If that manifest is lost for good, delete its backup");
        }
        Map<BackupId, RetentionDecision> decisions = Retention.decideWithAge(rule, backups);
        RetentionText text = new RetentionText(context.adminApi().get(), repository.location());
        String name = policy.rule();
        return new RetentionPreview(
                rule,
                backups.stream()
                        .sorted(WriterBackup.NEWEST_FIRST)
                        .map(backup -> new Entry(
                                backup.id(),
                                backup.contents().time(),
                                backup.rule()
                                        .filter(own -> own.value().equals(name))
                                        .isPresent(),
                                decisions.get(backup.id()) instanceof Keep keep
                                        ? Optional.of(text.withAdvice(keep.reason()))
                                        : Optional.empty()))
                        .toList(),
                decisions.values().stream()
                        .filter(RetentionPreview::isKeptByEarlierRule)
                        .count());
    }

    private static boolean isKeptByEarlierRule(RetentionDecision decision) {
        return decision instanceof Keep keep
                && keep.reason() instanceof KeepReason.Safeguarded safeguarded
                && safeguarded.all().stream().allMatch(KeepReason.EarlierRule.class::isInstance);
    }

    private static RejectedRequestException unreadable(Exception cause, String remedy) {
        return new RejectedRequestException(
                Reason.UNUSABLE,
                Sentences.join(
                        "No retention rule would delete a backup now, whatever its settings",
                        String.valueOf(cause.getMessage()),
                        remedy));
    }
}
