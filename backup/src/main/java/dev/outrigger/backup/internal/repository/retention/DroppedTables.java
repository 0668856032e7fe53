package dev.outrigger.backup.internal.repository.retention;

import static java.util.stream.Collectors.toSet;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DroppedTableName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupMarkers.Check;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The tables of a writer that somebody has declared dropped on purpose. Their copies do not have to stay.
 *
 * <p>Each declaration is a {@linkplain DroppedTableName record} beside the backups, and names the backups that had a copy.
 * So it never applies to a later table of the same name, however long the process that writes it is paused. Used by one thread.
 */
public final class DroppedTables {

    private static final int MAX_BYTES = 64 * 1024 * 1024;
    private static final int PARALLEL_READS = 4;

    private final BackupRepository repository;
    private final List<Declaration> declarations;
    private final Map<BackupId, Set<TableName>> copies = new HashMap<>();

    private DroppedTables(BackupRepository repository, List<Declaration> declarations) {
        this.repository = repository;
        this.declarations = declarations;
        for (Declaration declaration : declarations) {
            for (BackupId backup : declaration.backups()) {
                copies.computeIfAbsent(backup, any -> new HashSet<>()).add(declaration.table());
            }
        }
    }

    private record Declaration(DroppedTableName name, TableName table, List<BackupId> backups) {

        /** Returns an empty optional if the content is malformed. The copies then stay. */
        static Optional<Declaration> decode(DroppedTableName name, byte[] content) {
            try {
                JsonObject json = JsonReader.object(content, MAX_BYTES);
                List<BackupId> backups = json.optionalStrings("backups").orElse(List.of()).stream()
                        .map(BackupId::new)
                        .toList();
                return Optional.of(new Declaration(name, new TableName(json.string("table")), backups));
            } catch (IllegalArgumentException | JsonFormatException e) {
                return Optional.empty();
            }
        }
    }

    /** Reads some declarations of a writer. */
    static DroppedTables read(BackupRepository repository, WriterName writer, Predicate<DroppedTableName> wanted)
            throws IOException {
        List<Optional<Declaration>> found = repository
                .requests()
                .atMost(PARALLEL_READS)
                .map(
                        list(repository, writer).stream().filter(wanted).toList(),
                        name -> repository
                                .records()
                                .read(name, MAX_BYTES)
                                .flatMap(text -> Declaration.decode(name, text)));
        return new DroppedTables(
                repository, found.stream().flatMap(Optional::stream).toList());
    }

    /** Returns the tables of each backup of a writer that were dropped on purpose, for a reader that is no node. */
    public static Map<BackupId, Set<TableName>> declared(BackupRepository repository, WriterName writer)
            throws IOException {
        return read(repository, writer, any -> true).copies;
    }

    /**
     * Declares that a table was dropped on purpose. A repeated call has no further effect.
     *
     * @param check throws if the table exists; called after the backups were read, since later ones may have a new table of that name
     * @return the backups that have a copy
     * @throws RejectedRequestException with {@code NOT_FOUND} if none has one, {@code UNUSABLE} if a manifest of the writer is unreadable
     * @throws IOException if the store fails
     */
    public static List<BackupId> add(
            BackupContext context, BackupRepository repository, WriterName writer, TableName table, Check check)
            throws IOException, RejectedRequestException {
        WriterBackups backups = new WriterBackups(context, repository, writer);
        boolean isNew;
        try {
            isNew = backups.read().stream().anyMatch(backup -> backup.tables().contains(table));
        } catch (BadManifestException e) {
            throw RejectedRequestException.unusable(e);
        }
        List<BackupId> copies = backups.copies(table);
        if (copies.isEmpty()) {
            throw new RejectedRequestException(
                    Reason.NOT_FOUND,
                    "No backup of writer " + writer + " has a table '" + table
                            + "'. Check table, writer and location against the list of backups.");
        }
        check.run();
        if (isNew) {
            repository
                    .records()
                    .write(
                            DroppedTableName.create(writer, table, context.random()),
                            JsonWriter.object(json -> json.field("table", table.value())
                                    .strings(
                                            "backups",
                                            copies.stream().map(BackupId::value).toList())));
        }
        return copies;
    }

    /**
     * Withdraws all declarations about some tables. Their last copies have to stay again.
     *
     * @return false if there was none
     */
    public static boolean remove(BackupRepository repository, WriterName writer, Collection<TableName> tables)
            throws IOException {
        Set<String> encoded = tables.stream().map(TableName::encoded).collect(toSet());
        List<DroppedTableName> found = list(repository, writer).stream()
                .filter(name -> encoded.contains(name.table()))
                .toList();
        repository.records().remove(found);
        return !found.isEmpty();
    }

    private static List<DroppedTableName> list(BackupRepository repository, WriterName writer) throws IOException {
        return repository.records().list(DroppedTableName.class, DroppedTableName.prefix(writer));
    }

    /** Returns a backup without the copies of dropped tables. */
    WriterBackup removeFrom(WriterBackup backup) {
        Set<TableName> dropped = copies.getOrDefault(backup.id(), Set.of());
        return dropped.isEmpty() ? backup : backup.without(dropped);
    }

    /** Removes the declarations of which no backup exists any more. */
    void removeUnused(Set<BackupId> existing) throws IOException {
        for (Declaration declaration : declarations) {
            if (Collections.disjoint(existing, declaration.backups())) {
                repository.records().remove(List.of(declaration.name()));
            }
        }
    }
}
