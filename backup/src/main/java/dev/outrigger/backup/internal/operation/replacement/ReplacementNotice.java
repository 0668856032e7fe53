package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replacement notice, which tells an operator which backups a node may need. Immutable.
 *
 * @param since when the node started with new data, or when lost shards were noticed; otherwise the time of the newest foreign backup
 * @param backups the last good older backup of some writers, the largest first, since those of an earlier replacement are empty
 * @param doubts for each backup of this node's writer, whether it was made under a replacement notice
 * @param moreWriters how many writers are left out
 * @param unreadable the number of backups whose manifest this node cannot read
 * @param own the writer of this node, if it has foreign backups or lost shards
 * @param doubt whether the foreign backups suggest lost data, or other data under the same name
 * @param wasEmptied whether the data is new although the state directory has survived
 * @param lostTables the tables of which a cluster has lost shards, sorted by name
 * @param dismissRequest the method and path of the request that dismisses the notice
 */
public record ReplacementNotice(
        Instant since,
        List<BackupEntry> backups,
        Map<BackupEntry, Doubt> doubts,
        long moreWriters,
        int unreadable,
        Optional<WriterName> own,
        Doubt doubt,
        boolean wasEmptied,
        List<TableName> lostTables,
        String dismissRequest) {

    public static final int MAX_BACKUPS = 5;

    private static final String CHOOSE =
            "choose a backup from the list, which marks those that are damaged or cannot be read, and restore it";

    /** Returns empty if nothing was found. */
    static Optional<ReplacementNotice> of(
            LineageTracker tracker,
            List<SuggestedBackup> ofOwn,
            List<PreexistingBackups> listed,
            BackupContext context) {
        Doubt doubt = tracker.doubt();
        WriterName own = context.writer();
        List<PreexistingBackups> found = doubt == Doubt.OTHER_DATA ? List.of() : listed;
        Instant since = tracker.awaitingRestore()
                .filter(any -> doubt != Doubt.OTHER_DATA)
                .map(ReplacementState::since)
                .or(() -> tracker.state().notices().stream()
                        .map(NoticeCause::time)
                        .max(Comparator.naturalOrder()))
                .orElse(Instant.EPOCH);
        // A writer that has made a backup since then is probably alive.
        Comparator<BackupEntry> likely = Comparator.comparing(
                        (BackupEntry backup) -> !backup.writer().equals(Optional.of(own)))
                .thenComparing(backup -> !backup.writer().equals(Optional.of(own))
                        && backup.time().isAfter(since));
        List<BackupEntry> all = Stream.concat(
                        ofOwn.stream().map(SuggestedBackup::backup),
                        found.stream().flatMap(location -> location.ofOthers().stream()))
                .toList();
        Comparator<BackupEntry> largestFirst =
                likely.thenComparingLong(backup -> -backup.sizeBytes().orElse(0L));
        // Show the newest backups, but always include the largest.
        List<BackupEntry> shown = Stream.concat(
                        all.stream().min(largestFirst).stream(),
                        all.stream().sorted(likely.thenComparing(BackupEntry::time, Comparator.reverseOrder())))
                .distinct()
                .limit(MAX_BACKUPS)
                .sorted(largestFirst)
                .toList();
        int unreadable = found.stream().mapToInt(PreexistingBackups::unreadable).sum();
        long more = writers(all) - writers(shown);
        boolean hasOwn = doubt != Doubt.NONE;
        return all.isEmpty() && unreadable == 0 && !hasOwn
                ? Optional.empty()
                : Optional.of(new ReplacementNotice(
                        since,
                        shown,
                        doubts(ofOwn),
                        more,
                        unreadable,
                        hasOwn ? Optional.of(own) : Optional.empty(),
                        doubt,
                        tracker.newData()
                                .filter(data -> data.has(NewData.Fact.EMPTIED))
                                .isPresent(),
                        List.of(),
                        context.dismissRequest()));
    }

    /**
     * Adds the losses of shards to a notice. They replace one that names only other writers.
     *
     * @param toRestore the backups that have the tables of these losses
     */
    static Optional<ReplacementNotice> withLostShards(
            Optional<ReplacementNotice> ofNode,
            List<ShardLoss> losses,
            List<SuggestedBackup> toRestore,
            BackupContext context) {
        if (losses.isEmpty()) {
            return ofNode;
        }
        List<TableName> tables = losses.stream()
                .flatMap(loss -> loss.missing().stream())
                .distinct()
                .sorted(Comparator.comparing(TableName::value))
                .toList();
        List<BackupEntry> bestFirst = toRestore.stream()
                .sorted(Comparator.comparing((SuggestedBackup each) -> each.doubt() != Doubt.NONE)
                        .thenComparing(each -> each.backup().time(), Comparator.reverseOrder()))
                .map(SuggestedBackup::backup)
                .limit(MAX_BACKUPS)
                .toList();
        Optional<ReplacementNotice> foreign = ofNode.filter(notice -> notice.own.isPresent());
        return Optional.of(foreign.map(notice -> notice.withLostTables(tables))
                .orElseGet(() -> new ReplacementNotice(
                        losses.get(0).time(),
                        bestFirst,
                        doubts(toRestore),
                        0,
                        0,
                        Optional.of(context.writer()),
                        Doubt.NONE,
                        false,
                        tables,
                        context.dismissRequest())));
    }

    private ReplacementNotice withLostTables(List<TableName> tables) {
        return new ReplacementNotice(
                since, backups, doubts, moreWriters, unreadable, own, doubt, wasEmptied, tables, dismissRequest);
    }

    private boolean hasOnlyLostShards() {
        return doubt == Doubt.NONE && !lostTables.isEmpty();
    }

    private static Map<BackupEntry, Doubt> doubts(List<SuggestedBackup> suggested) {
        return suggested.stream()
                .collect(Collectors.toMap(SuggestedBackup::backup, SuggestedBackup::doubt, (first, same) -> first));
    }

    private static long writers(List<BackupEntry> backups) {
        return backups.stream().map(BackupEntry::writer).distinct().count();
    }

    /**
     * Returns the first line of the status. It only says "may": most hosts create their lost tables again, and the library cannot distinguish those
     * from tables that have survived the loss of the state directory.
     */
    public Optional<String> headline() {
        if (hasOnlyLostShards()) {
            return Optional.of(LostShardsText.HEADLINE);
        }
        return own.map(any -> doubt == Doubt.OTHER_DATA
                ? "Other data has been backed up under this node's name"
                : "This node may have lost its data");
    }

    /** Returns why a node that has found backups of its own writer is degraded. */
    String cause() {
        if (lostTables.isEmpty()) {
            return causeOfForeign();
        }
        String lost = new LostShardsText(lostTables).cause();
        return hasOnlyLostShards() ? lost : Sentences.join(lost, causeOfForeign());
    }

    private String causeOfForeign() {
        if (doubt == Doubt.OTHER_DATA) {
            return "Backups exist under this node's name " + own.orElseThrow().value()
                    + " that it does not remember making."
                    + " Either a copy of the node uses the same name, or this node runs on other data, such as an old snapshot of its volume.";
        }
        return "This node may have lost its data: it " + newStart() + ", but older backups exist under its name "
                + own.orElseThrow().value() + ".";
    }

    /** Returns what an operator does about the {@link #cause}. */
    String remedy() {
        if (hasOnlyLostShards()) {
            String source = backups.isEmpty() ? "the last backup before the loss" : "backup " + describe(backups);
            return new LostShardsText(lostTables).remedy(source, dismissRequest);
        }
        List<BackupEntry> ofOwn =
                backups.stream().filter(backup -> backup.writer().equals(own)).toList();
        String withoutOne = unreadable > 0
                ? "verify one of these backups to learn why the node cannot read them (often a wrong signing key), and then restore one"
                : CHOOSE;
        String restore = ofOwn.isEmpty() ? withoutOne : "restore its backup " + describe(ofOwn);
        return (doubt == Doubt.OTHER_DATA
                        ? "If a copy is running, stop it or give it another writer name with the setting backup-writer. "
                        : "")
                + "If data is missing, " + restore + ". Otherwise dismiss the notice with " + dismissRequest
                + ", which lets retention delete " + (doubt == Doubt.OTHER_DATA ? "these" : "the older") + " backups.";
    }

    /** Returns the notice as whole sentences. */
    public String message() {
        if (doubt == Doubt.OTHER_DATA || !lostTables.isEmpty()) {
            return Sentences.join(cause(), remedy());
        }
        StringJoiner text = new StringJoiner(" ");
        Map<String, List<BackupEntry>> byWriter = backups.stream()
                .collect(Collectors.groupingBy(
                        backup -> backup.writer().map(WriterName::value).orElse("a node that ran Outrigger 0.1.0"),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byWriter.forEach((writer, its) -> text.add(condition(writer) + ", restore its backup " + describe(its) + "."));
        own.filter(writer -> unreadable == 0 && !byWriter.containsKey(writer.value()))
                .ifPresent(writer -> text.add(condition(writer.value()) + ", " + CHOOSE + "."));
        if (backups.size() > 1) {
            text.add("Compare their sizes: a backup that was made after an earlier disk loss may be empty.");
        }
        if (moreWriters > 0) {
            text.add("Other nodes with backups, not shown here: " + moreWriters + ".");
        }
        if (unreadable > 0) {
            text.add("Backups that this node cannot read: " + unreadable
                    + (own.isPresent()
                            ? ". Give it the signing key with which they were made. If it has that key, verify one of them to learn the cause."
                            : ". If it replaces the node that made them, give it that node's signing key."));
        }
        own.ifPresent(any -> text.add(
                "If no data is missing, or you have restored it by hand and deleted the empty backups, dismiss this notice with "
                        + dismissRequest + ". Retention may then delete the older backups."));
        return text.add("This node " + newStart() + ", so the backups that it has made since then may be empty.")
                .toString();
    }

    /** Says why the data counts as new. */
    private String newStart() {
        return "started at " + ReadableUnits.time(since)
                + (wasEmptied ? " with an empty data directory" : " with a new state directory, as on a new disk");
    }

    private String condition(String writer) {
        return own.map(WriterName::value).equals(Optional.of(writer))
                ? "If " + writer + " has lost its tables"
                : "If this node replaces " + writer;
    }

    /** Describes backups as alternatives if their {@link Doubt} differs: they have different data, so none is restored on top of another. */
    private String describe(List<BackupEntry> ofWriter) {
        Map<Doubt, List<BackupEntry>> byDoubt = ofWriter.stream()
                .collect(Collectors.groupingBy(this::doubtAbout, LinkedHashMap::new, Collectors.toList()));
        return byDoubt.values().stream().map(this::describeSameData).collect(Collectors.joining(" or "));
    }

    private Doubt doubtAbout(BackupEntry backup) {
        return doubts.getOrDefault(
                backup, backup.stamp().map(LineageStamp::doubt).orElse(Doubt.NONE));
    }

    /** Describes the order of restores. A newer backup of only some tables is restored after the one with more tables, not instead of it. */
    private String describeSameData(List<BackupEntry> ofData) {
        List<BackupEntry> widestFirst = ofData.stream()
                .sorted(Comparator.comparingInt(backup -> -backup.tables().size()))
                .toList();
        BackupEntry first = widestFirst.get(0);
        StringBuilder text = new StringBuilder(describe(first));
        for (BackupEntry next : widestFirst.subList(1, widestFirst.size())) {
            boolean comesOnTop = !next.hasAllTables()
                    && !Set.copyOf(next.tables()).containsAll(first.tables())
                    && next.time().isAfter(first.time());
            text.append(
                            comesOnTop
                                    ? " and then "
                                    : Set.copyOf(first.tables()).containsAll(next.tables())
                                            ? " or "
                                            : " and the other tables of ")
                    .append(describe(next));
        }
        return text.toString();
    }

    private String describe(BackupEntry backup) {
        return backup.id().clientId() + " (" + (backup.status() == EntryStatus.PARTIAL ? "partial, " : "")
                + (doubtAbout(backup) == Doubt.NEW_DATA ? "may be empty, " : "") + "made "
                + ReadableUnits.time(backup.time()) + ", " + backup.tables().size()
                + (backup.tables().size() == 1 ? " table, " : " tables, ")
                + ReadableUnits.size(backup.sizeBytes().orElse(0L)) + ", at " + backup.location()
                + ")";
    }

    public void write(JsonWriter json) {
        json.field("message", message())
                .field("since", since)
                .objects(
                        "backups",
                        backups,
                        (fields, backup) -> fields.field(
                                        "writer",
                                        backup.writer().map(WriterName::value).orElse(null))
                                .field("backup_id", backup.id().clientId())
                                .field("location", backup.location())
                                .field("timestamp", backup.time())
                                .field("size_bytes", backup.sizeBytes().orElse(0L))
                                .strings(
                                        "tables",
                                        backup.tables().stream()
                                                .map(TableName::value)
                                                .toList()))
                .field("more_writers", moreWriters)
                .field("unreadable", unreadable)
                .field("new_data", doubt != Doubt.OTHER_DATA);
        if (!lostTables.isEmpty()) {
            json.strings(
                    "lost_tables", lostTables.stream().map(TableName::value).toList());
        }
    }
}
