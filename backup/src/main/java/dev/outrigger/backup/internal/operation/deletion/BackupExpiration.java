package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.BackupTotals;
import dev.outrigger.backup.internal.repository.retention.KeepReason;
import dev.outrigger.backup.internal.repository.retention.KeepRecord;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Delete;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Deletes the backups of a writer that a retention rule does not keep, or that an operator selects. Deletes nothing if anything about them
 * cannot be read. Used by one thread, once.
 */
public final class BackupExpiration {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How many backups are deleted together. If the process dies meanwhile, each of them can keep an undecided marker. */
    static final int MAX_AT_ONCE = 100;

    private final BackupContext context;
    private final BackupRepository repository;
    private final JobControl control;
    private final BackupTotals remaining = new BackupTotals();

    private Optional<SeriesMarkName.Member> newestMember = Optional.empty();
    private Optional<String> skipped = Optional.empty();
    private boolean foundForeign;

    public BackupExpiration(BackupContext context, BackupRepository repository, JobControl control) {
        this.context = context;
        this.repository = repository;
        this.control = control;
    }

    /**
     * Deletes expired backups. Their files stay until the next cleanup.
     *
     * @param rule of the location, if it has one
     * @return the backups that were deleted
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails
     */
    public List<BackupId> run(Optional<RetentionRule> rule) throws IOException {
        return apply(() -> rule);
    }

    /** Records the rule of a policy at the location. Then deletes the backups that neither it nor its safeguards keep. */
    public List<BackupId> run(BackupPolicy policy) throws IOException {
        try {
            KeepRecord.update(repository, context.writer(), policy, UnaryOperator.identity());
        } catch (UnreadableKeepRecordException e) {
            reportSkipped(e);
            return List.of();
        } catch (StoreFullException e) { // The cleanup that follows may make room.
            reportSkipped("The store has no space for the record of the retention settings. "
                    + StoreFullException.remedyAt(repository.location()));
            return List.of();
        }
        return apply(() -> KeepRecord.read(repository, context.writer(), policy).rule(context));
    }

    @FunctionalInterface
    private interface RuleReader {

        Optional<RetentionRule> read() throws IOException, UnreadableKeepRecordException;
    }

    private List<BackupId> apply(RuleReader reader) throws IOException {
        WriterBackups writerBackups = WriterBackups.cached(context, repository);
        List<WriterBackup> backups;
        Optional<RetentionRule> rule;
        boolean deletes;
        try {
            rule = reader.read();
            backups = writerBackups.readFor(rule);
            deletes = !expired(rule, backups).isEmpty();
            if (deletes) {
                backups = writerBackups.readAfresh(ofRule(rule.orElseThrow(), backups));
            }
            // Read the rule again, so that a paused process does not apply outdated settings to newer backups. If it
            // has gained a calendar or an age, the dates were not read, so it keeps all backups.
            rule = reader.read();
        } catch (UnreadableKeepRecordException e) {
            reportSkipped(e);
            return List.of();
        } catch (BadManifestException e) {
            reportUnreadBackups(e);
            return List.of();
        } catch (IOException e) {
            reportUnreadBackups(e);
            throw e;
        }

        foundForeign = backups.stream().anyMatch(WriterBackup::isForeign);
        newestMember = writerBackups.newestMember();
        writerBackups.removeUnusedEntries();

        writerBackups.removeUnusedDeclarations(Set.of());
        List<BackupId> confirmed = new ArrayList<>(deletes ? expired(rule, backups) : List.of());
        confirmed.removeAll(writerBackups.unconfirmed());
        List<BackupId> deleted = delete(
                confirmed,
                Optional.of(writerBackups),
                rule.map(DeletedByText::of).orElse(""));
        backups.stream()
                .filter(backup -> !deleted.contains(backup.id()))
                .forEach(backup -> remaining.add(context.writer(), backup));
        return deleted;
    }

    /** Returns the backups of a rule. Those that stay justify a deletion, and damage can leave the version of a manifest unchanged. */
    private static Set<BackupId> ofRule(RetentionRule rule, List<WriterBackup> backups) {
        return backups.stream()
                .filter(backup -> backup.isOf(rule))
                .map(WriterBackup::id)
                .collect(Collectors.toSet());
    }

    /** Returns the writer's newest incremental backup, after a rule was applied. Attempts at it may have left pieces. */
    public Optional<SeriesMarkName.Member> newestMember() {
        return newestMember;
    }

    /** Tells whether the rule has met a backup that the node's present data has neither made nor adopted. */
    public boolean foundForeign() {
        return foundForeign;
    }

    /** Tells why no rule was applied, if the backups could not all be read. Nothing is known about them then. */
    public Optional<String> skipped() {
        return skipped;
    }

    /** Returns number and size of the backups of this node's writer that a rule has kept. */
    public BackupTotals remaining() {
        return remaining;
    }

    /**
     * Deletes the backups that an operator selects. Their files stay until the next cleanup. The log of the job tells which stay
     * because they have the last copy of a table or are being restored.
     *
     * @return the backups that were deleted
     * @throws RejectedRequestException with {@code UNUSABLE} if it finds a manifest of the writer unreadable
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails
     */
    public List<BackupId> run(BackupSelection selection) throws IOException, RejectedRequestException {
        WriterBackups writerBackups = WriterBackups.cached(context, repository, selection.writer());
        List<WriterBackup> newestFirst;
        Set<BackupId> matching = new HashSet<>();
        try {
            List<WriterBackup> cached = writerBackups.read();
            List<Boolean> matches = repository.requests().map(cached, backup -> isSelected(backup, selection));
            IntStream.range(0, cached.size())
                    .filter(matches::get)
                    .forEach(i -> matching.add(cached.get(i).id()));
            newestFirst = writerBackups.readAfresh(matching).stream()
                    .sorted(WriterBackup.NEWEST_FIRST)
                    .toList();
        } catch (BadManifestException e) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    Sentences.join(
                            "Nothing is deleted, since the backups of writer " + selection.writer()
                                    + " cannot all be read",
                            String.valueOf(e.getMessage()),
                            "If that manifest is lost for good, delete its backup first"));
        }
        Map<BackupId, KeepReason> lastCopies = selection.last() ? Map.of() : Retention.lastCopies(newestFirst);
        List<BackupId> selected = new ArrayList<>();
        for (WriterBackup backup : newestFirst) {
            if (matching.contains(backup.id())) {
                Optional<String> lastCopy =
                        Optional.ofNullable(lastCopies.get(backup.id())).map(RetentionText::clause);
                lastCopy.ifPresent(reason -> control.log("backup " + backup.id() + " stays: " + reason));
                if (lastCopy.isEmpty()) {
                    selected.add(backup.id());
                }
            }
        }
        List<BackupId> deleted = delete(
                selected,
                selection.last() ? Optional.empty() : Optional.of(writerBackups),
                DeletedByText.of(selection));
        removeEntries(selection.writer(), newestFirst, Set.copyOf(deleted));
        writerBackups.removeUnusedDeclarations(Set.copyOf(deleted));
        return deleted;
    }

    /** Removes deleted backups from the index, since their writer is gone. The newest entry stays, in case the writer returns. */
    private void removeEntries(WriterName writer, List<WriterBackup> newestFirst, Set<BackupId> deleted)
            throws IOException {
        List<WriterIndexEntry> entries = newestFirst.stream()
                .skip(1)
                .filter(backup -> deleted.contains(backup.id()))
                .map(backup -> new WriterIndexEntry(writer.encoded(), backup.sequence(), backup.id()))
                .toList();
        repository.requests().forEach(entries, repository.index()::remove);
    }

    /** Tells whether a backup matches. Its age counts from when the store received the manifest, so this node's clock does not matter. */
    private boolean isSelected(WriterBackup backup, BackupSelection selection) throws IOException {
        control.throwIfStopped();
        if (backup.sequence() >= selection.end()
                || (selection.rule().isPresent() && !selection.rule().equals(backup.rule()))) {
            return false;
        }
        return selection.before().isEmpty()
                || repository
                        .modifiedAt(new ManifestName(backup.id()))
                        .filter(written -> written.isBefore(selection.before().get()))
                        .isPresent();
    }

    private void reportSkipped(UnreadableKeepRecordException reason) {
        reportSkipped(Sentences.join(String.valueOf(reason.getMessage()), UnreadableKeepRecordException.REMEDY));
    }

    private void reportSkipped(String reason) {
        skipped = Optional.of("No retention rule deletes a backup now. " + reason);
        skipped.ifPresent(control::log);
        LOG.warn("No retention rule deletes a backup at {} now. {}", repository.location(), reason);
    }

    private void reportUnreadBackups(Exception reason) {
        skipped = Optional.of("No retention rule deletes a backup now, since the backups of writer " + context.writer()
                + " cannot all be read. "
                + (reason instanceof IOException failure ? RepositoryFactory.describe(failure) : reason.getMessage()));
        skipped.ifPresent(control::log);
        LOG.warn(
                "No retention rule deletes a backup now, since the backups of writer {} cannot all be read",
                context.writer(),
                reason);
    }

    /** Returns the expired backups, the oldest first, so that an interrupted deletion leaves no gap. */
    private List<BackupId> expired(Optional<RetentionRule> rule, List<WriterBackup> backups) {
        List<BackupId> expired = new ArrayList<>();
        Retention.decideWithAge(rule, backups).forEach((id, decision) -> {
            if (decision instanceof Delete) {
                expired.add(id);
            }
        });
        Collections.reverse(expired);
        return expired;
    }

    /**
     * Deletes backups, unless they are in use or have become last copies.
     *
     * @param backups of the writer, if the last copies of tables must stay
     * @param by one of the {@link DeletedByText}
     * @return the deleted backups
     */
    private List<BackupId> delete(List<BackupId> ids, Optional<WriterBackups> backups, String by) throws IOException {
        BackupDeletion deletion = new BackupDeletion(context, repository);
        BiConsumer<BackupId, String> rejected =
                (id, reason) -> control.log("backup " + id + " was not deleted. " + reason);
        List<BackupId> deleted = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += MAX_AT_ONCE) {
            control.throwIfStopped();
            List<BackupId> next = ids.subList(from, Math.min(ids.size(), from + MAX_AT_ONCE));
            deleted.addAll(deletion.begin(next, backups, by, rejected));
        }
        if (!repository.isDryRun()) {
            deleted.forEach(id -> control.log("backup " + id + " is not kept any longer"));
        }
        return deleted;
    }
}
