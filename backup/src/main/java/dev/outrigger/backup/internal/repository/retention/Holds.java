package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The {@linkplain HoldName holds} of a writer at a location, as they were when they were read. Immutable.
 *
 * <p>A restore does not remove a hold, since the newer backups are still empty. The hold expires when backups that were begun after the
 * restore have all its tables. It leaves a record of its {@linkplain InterimRecordName interim backups}, since the choice of a calendar lasts
 * for years.
 */
public final class Holds {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Readers use only the name of an interim record, so it still protects backups if its content is damaged or of a later version. */
    private static final int INTERIM_FORMAT_VERSION = 1;

    private final BackupRepository repository;
    private final WriterName writer;
    private final List<HoldName> names;

    private Holds(BackupRepository repository, WriterName writer, List<HoldName> names) {
        this.repository = repository;
        this.writer = writer;
        this.names = names;
    }

    public static Holds read(BackupRepository repository, WriterName writer) throws IOException {
        return new Holds(repository, writer, repository.records().list(HoldName.class, HoldName.prefix(writer)));
    }

    /**
     * Adds a hold on the backups up to a sequence number. A repeated call has no further effect.
     *
     * <p>It replaces what the restore after an earlier loss has recorded for the same number. That protects no more than the new hold, and
     * would tell the tool that this loss is restored too.
     */
    public static void add(BackupRepository repository, WriterName writer, long sequence) throws IOException {
        repository.records().write(new HoldName(writer.encoded(), sequence, Optional.empty()), new byte[0]);
        Holds holds = read(repository, writer);
        List<HoldName> restored = holds.names.stream()
                .filter(hold -> hold.sequence() == sequence && hold.restored().isPresent())
                .toList();
        repository.records().remove(restored);
        List<InterimRecordName> records = holds.listInterimRecords().stream()
                .filter(interim -> interim.sequence() == sequence)
                .toList();
        repository.records().remove(records);
    }

    /** Makes the holds of the node's writer from a sequence number on expire with the next backup of their tables. */
    public static void recordRestore(
            BackupContext context, BackupRepository repository, long from, Set<TableName> tables) throws IOException {
        Holds holds = read(repository, context.writer());
        try {
            if (!holds.names.isEmpty()) {
                holds.restored(from, tables, new WriterBackups(context, repository, context.writer()).read());
            }
        } catch (BadManifestException e) {
            LOG.debug("The holds at {} stay, since a manifest cannot be read", repository.location(), e);
        }
    }

    /** Returns the sequence numbers of all holds, of which some may have expired. */
    public NavigableSet<Long> sequences() {
        return sequences(names);
    }

    private static NavigableSet<Long> sequences(List<HoldName> holds) {
        return holds.stream().map(HoldName::sequence).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns what these holds and the interim records tell. Reads the records later, since one is written before its hold is removed. */
    public DataLossHistory readLosses() throws IOException {
        return new DataLossHistory(names, listInterimRecords());
    }

    /** Returns the sequence numbers of the holds after which nothing was restored. */
    public NavigableSet<Long> readOpen() throws IOException {
        return names.isEmpty() ? new TreeSet<>() : readLosses().open();
    }

    private List<InterimRecordName> listInterimRecords() throws IOException {
        return repository.records().list(InterimRecordName.class, InterimRecordName.prefix(writer));
    }

    /** Returns all backups of the writer with their holds and losses. */
    List<WriterBackup> applyTo(List<WriterBackup> backups, List<InterimRecordName> interims) {
        NavigableSet<Long> active = sequences(
                names.stream().filter(hold -> !hasExpired(hold, backups)).toList());
        return backups.stream()
                .map(backup -> backup.withHold(
                        Optional.ofNullable(active.ceiling(backup.sequence())),
                        interims.stream()
                                .filter(interim -> interim.includes(backup.sequence()))
                                .map(InterimRecordName::sequence)
                                .max(Comparator.naturalOrder())))
                .toList();
    }

    private boolean hasExpired(HoldName hold, List<WriterBackup> backups) {
        if (hold.restored().isEmpty()) {
            return false;
        }
        long restored = hold.restored().get();
        // After the next hold, backups may be empty again.
        long end = Optional.ofNullable(sequences().ceiling(Math.max(restored, hold.sequence() + 1)))
                .orElse(Long.MAX_VALUE);
        Set<TableName> copied = new HashSet<>();
        backups.stream()
                .filter(backup -> backup.sequence() > restored && backup.sequence() <= end && !backup.isDamaged())
                .forEach(backup -> copied.addAll(backup.tables()));
        return !copied.isEmpty() && isCovered(hold, backups, copied);
    }

    /** Tells whether the tables include all tables of a hold's backups. Backups without a rule do not count, since no rule deletes them. */
    private boolean isCovered(HoldName hold, List<WriterBackup> backups, Set<TableName> tables) {
        long before = Optional.ofNullable(sequences().lower(hold.sequence())).orElse(0L);
        return backups.stream()
                .filter(backup -> backup.sequence() > before && backup.sequence() <= hold.sequence())
                .allMatch(backup -> backup.rule().isEmpty() || tables.containsAll(backup.tables()));
    }

    void removeExpired(List<WriterBackup> backups) throws IOException {
        for (HoldName hold : names) {
            if (hasExpired(hold, backups)) {
                try {
                    // If an open hold has the same number, a record would tell the tool that its loss is restored too.
                    if (!names.contains(new HoldName(hold.writer(), hold.sequence(), Optional.empty()))) {
                        write(InterimRecordName.of(hold));
                    }
                } catch (StoreFullException e) {
                    return; // The expired hold tells the same, and the cleanup that follows may make room.
                }
                repository.records().remove(List.of(hold));
            }
        }
    }

    boolean anyExpired(List<WriterBackup> backups) {
        return names.stream().anyMatch(hold -> hasExpired(hold, backups));
    }

    /** Records that the backups from one sequence number to another are interim ones. */
    public void addInterim(long first, long last) throws IOException {
        write(new InterimRecordName(writer.encoded(), first - 1, last));
    }

    private void write(InterimRecordName interim) throws IOException {
        repository
                .records()
                .write(interim, JsonWriter.object(json -> json.field("format_version", INTERIM_FORMAT_VERSION)));
    }

    /**
     * Records a {@linkplain LastKnownTables complete} restore in the holds from a sequence number on.
     *
     * <p>If a table was gone before the loss, the hold stays as it is for the last copies of that table. An interim record then tells
     * the tool that later backups are real.
     *
     * @param backups all backups of the writer
     */
    public void restored(long from, Set<TableName> tables, List<WriterBackup> backups) throws IOException {
        long last = repository.index().next(writer) - 1;
        for (HoldName hold : names) {
            HoldName restored = new HoldName(hold.writer(), hold.sequence(), Optional.of(last));
            if (hold.sequence() < from || hold.equals(restored)) {
                continue;
            }
            if (isCovered(hold, backups, tables)) {
                repository.records().write(restored, new byte[0]);
                repository.records().remove(List.of(hold));
            } else {
                write(InterimRecordName.of(restored));
            }
        }
    }

    /**
     * Removes all holds, and declares the interim backups of these and of the latest loss real. Those of an earlier loss that was restored stay in
     * doubt, since the operator dismisses only the current replacement notice.
     */
    public void release() throws IOException {
        List<InterimRecordName> records = listInterimRecords();
        NavigableSet<Long> losses = sequences();
        records.stream()
                .map(InterimRecordName::sequence)
                .max(Comparator.naturalOrder())
                .filter(newest -> losses.ceiling(newest) == null)
                .ifPresent(losses::add);
        List<InterimRecordName> released = records.stream()
                .filter(interim -> losses.contains(interim.sequence()) && interim.restored() > interim.sequence())
                .toList();
        if (released.size() < records.size()) {
            // A record without backups, so that a repeated request does not take an earlier loss for the latest one.
            write(new InterimRecordName(writer.encoded(), losses.last(), losses.last()));
        }
        repository.records().remove(released);
        repository.records().remove(names);
    }
}
