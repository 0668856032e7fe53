package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.repository.retention.LastKnownTables;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reasons for which a backup is restored only if the operator names it. Used by one thread. */
final class RestoreObjections {

    private final OpenLocation at;
    private final WriterHistory history;
    private final DataLossHistory losses;
    private final Map<BackupId, Set<TableName>> dropped;

    /**
     * Why a backup is not chosen automatically.
     *
     * @param label a few words for a list
     * @param message what is wrong with which backup, without a final period
     */
    record Objection(ExitCode code, String label, String message) {}

    private RestoreObjections(OpenLocation at, WriterHistory history, Map<BackupId, Set<TableName>> dropped) {
        this.at = at;
        this.history = history;
        this.losses = history.listing().losses();
        this.dropped = dropped;
    }

    static RestoreObjections read(OpenLocation at, WriterHistory history) throws IOException {
        return new RestoreObjections(at, history, DroppedTables.declared(at.repository(), history.writer()));
    }

    /** Returns the most serious objection to a backup, if there is any. */
    Optional<Objection> to(WriterHistoryEntry backup) throws IOException {
        if (backup.refusal().isPresent()) {
            return Optional.of(unusable(backup, backup.refusal().get()));
        }
        BackupContents content = backup.content().orElseThrow();
        // "May be empty" comes first, because an operator who reads only "partial" might accept the backup.
        return interim(backup)
                .or(() -> ofTwoNodes(backup))
                .or(() -> damaged(backup))
                .or(() -> partial(backup))
                .or(() -> outOfOrder(backup, content))
                .or(() -> lackingTables(backup, content));
    }

    private Objection unusable(WriterHistoryEntry backup, BadManifestException refusal) throws IOException {
        ToolException failure = at.refusal(backup.id(), refusal);
        String doubt =
                backup.sequence() == WriterHistoryEntry.UNKNOWN ? " No index has it, so it may be the newest." : "";
        return new Objection(failure.code(), "unusable manifest", failure.getMessage() + doubt);
    }

    private Optional<Objection> interim(WriterHistoryEntry backup) {
        if (doubt(backup) != Doubt.NEW_DATA) {
            return Optional.empty();
        }
        return Optional.of(new Objection(
                ExitCode.NEEDS_ID,
                "may be empty",
                subject(backup)
                        + " may be empty, because the node made it after it had lost its disk, and before it was restored."
                        + " If the node did have its data then, give the id "
                        + backup.id().clientId()));
    }

    private Doubt doubt(WriterHistoryEntry backup) {
        return losses.doubt(
                backup.sequence(), backup.stamp(), history.backups().getLast().sequence());
    }

    /** Objects if two nodes have used the writer's name. If the newest backup shows that, any older one could come from the wrong node too. */
    private Optional<Objection> ofTwoNodes(WriterHistoryEntry backup) {
        if (!showsTwoNodes(backup) && !showsTwoNodes(history.backups().get(0))) {
            return Optional.empty();
        }
        return Optional.of(
                new Objection(
                        ExitCode.NEEDS_ID,
                        "may be of another node",
                        subject(backup)
                                + " may not have the data that you want, because different data has been backed up under this writer's name,"
                                + " as by a copy of the node or by an old snapshot of its volume. Find out which backup is the right one, and give its id"));
    }

    private boolean showsTwoNodes(WriterHistoryEntry backup) {
        return doubt(backup) == Doubt.OTHER_DATA || history.backups().stream().anyMatch(backup::isConcurrentWith);
    }

    private Optional<Objection> damaged(WriterHistoryEntry backup) {
        return history.listing().checks(backup.id()).isDamaged()
                ? Optional.of(new Objection(
                        ExitCode.DAMAGED, "damaged", subject(backup) + " is damaged, as a node has found"))
                : Optional.empty();
    }

    private static Optional<Objection> partial(WriterHistoryEntry backup) {
        return backup.failed().isEmpty()
                ? Optional.empty()
                : Optional.of(new Objection(
                        ExitCode.NEEDS_ID,
                        "partial",
                        subject(backup) + " is partial: it lacks " + tables(backup.failed())));
    }

    /** Objects if times contradict sequence numbers, which restart at 1 if the index is lost. Backups that are both indexed are not compared. */
    private Optional<Objection> outOfOrder(WriterHistoryEntry backup, BackupContents content) {
        return before(backup).stream()
                .filter(other -> !other.isIndexed() || !backup.isIndexed())
                .filter(other -> other.time().filter(content.time()::isBefore).isPresent())
                .findFirst()
                .map(other -> new Objection(
                        ExitCode.NEEDS_ID,
                        "may be older than " + other.id().clientId(),
                        subject(backup) + " has the higher sequence number, but " + name(other)
                                + " has the later time, and the index lacks one of them"));
    }

    /**
     * Objects if a backup lacks tables of earlier ones. Looks back as far as the last backup of all tables. Otherwise two backups of the same few
     * tables in a row would hide that the others are missing. A table that is declared dropped may be missing.
     */
    private Optional<Objection> lackingTables(WriterHistoryEntry backup, BackupContents content) {
        if (content.isOfAllTables()) {
            return Optional.empty();
        }
        LastKnownTables needed = new LastKnownTables(dropped);
        for (WriterHistoryEntry earlier : before(backup)) {
            if (earlier.content().isEmpty() || doubt(earlier) == Doubt.NEW_DATA) {
                continue;
            }
            needed.add(
                    earlier.id(),
                    earlier.requestedTables(),
                    earlier.content().get().isOfAllTables());
            List<TableName> lacking = needed.missingIn(backup.requestedTables());
            if (!lacking.isEmpty()) {
                return Optional.of(new Objection(
                        ExitCode.NEEDS_ID,
                        "lacks " + tables(lacking),
                        subject(backup) + " was made on request, and lacks " + tables(lacking) + " of "
                                + name(earlier)));
            }
        }
        return Optional.empty();
    }

    private List<WriterHistoryEntry> before(WriterHistoryEntry backup) {
        List<WriterHistoryEntry> all = history.backups();
        return all.subList(all.indexOf(backup) + 1, all.size());
    }

    private static String subject(WriterHistoryEntry backup) {
        return "Backup " + backup.id().clientId();
    }

    private static String name(WriterHistoryEntry backup) {
        return "backup " + backup.id().clientId();
    }

    static String tables(List<TableName> tables) {
        return (tables.size() == 1 ? "table " : "tables ") + DisplayFormats.names(tables, DisplayFormats.MAX_NAMES);
    }
}
