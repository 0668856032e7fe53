package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredManifests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code list}. A backup that the key has not signed is listed with its time and writer too. */
@Command(name = "list", description = "Lists the backups at a location, the newest first.", footer = HelpFooters.LIST)
final class ListCommand extends LocationCommand {

    private static final int MAX_TABLES = 3;
    private static final int MAX_RECIPIENTS = 2;
    private static final int RECIPIENT_CHARACTERS = 10;
    private static final String NOT_CHECKED = "not_checked";
    private static final String INVALID = "invalid";

    @Option(names = "--writer", paramLabel = "NAME", description = "Only the backups of this writer.")
    private @Nullable String writer;

    /** A line of the list. {@code error} says why the manifest cannot be read. */
    private record Row(BackupEntry backup, String status, String signature, Optional<String> error) {

        /** @param showsSignature false if a warning reports the signature instead */
        String state(boolean showsSignature) {
            return error.isPresent()
                    ? status.replace('_', ' ')
                    : (showsSignature && signature.equals(INVALID) ? "not signed with this key; " : "")
                            + DisplayFormats.state(backup);
        }
    }

    @Override
    void run(OpenLocation at, Output output, Invocation invocation) throws IOException {
        BackupRepository repository = at.withoutKey();
        List<BackupId> locked = new ArrayList<>();
        List<BackupEntry> checked = BackupCatalog.listAll(at.withKey(false), (file, object) -> {
            if (file instanceof RepositoryFileName.LockName lock) {
                locked.add(lock.id());
            }
        });
        List<BackupEntry> all = at.hasKey() && !ids(checked, true).isEmpty()
                ? BackupCatalog.listAll(repository, (file, object) -> {})
                : checked;
        Set<BackupId> valid = at.hasKey() ? ids(checked, false) : Set.of();
        List<Row> rows = rows(repository, all.stream().filter(this::isWanted).toList(), valid, invalid(at, checked));

        output.array("backups");
        rows.forEach(row -> output.element(json -> {
            DisplayFormats.write(json, row.backup(), row.status());
            json.field("signature", row.signature()).field("error", row.error().orElse(null));
        }));
        if (rows.isEmpty()) {
            output.line("No backups" + (writer == null ? "" : " of writer '" + writer + "'") + " at " + at.location());
        } else {
            printTable(output, rows, at.hasBindingKey());
            output.note("No data was read: the state is what nodes have recorded. The command verify reads a backup.");
            if (!at.hasKey()) {
                output.note("Signatures were not checked: give " + KeyArguments.SIGNING_KEY
                        + " if the backups are signed.");
            }
        }
        noteOthers(output, all, rows);
        reportUnfinished(output, repository, locked);
        at.reportBackupsBelow();
        requireComplete(all);
        if (at.hasBindingKey()) {
            requireFittingKey(at, rows);
        } else {
            warnOfSignatures(at, rows, invocation);
        }
    }

    private boolean isWanted(BackupEntry backup) {
        return writer == null || DisplayFormats.writer(backup).equals(Optional.of(writer));
    }

    /** @param checked the backups as listed with signature checks, which have refused the unsigned ones too */
    private static Set<BackupId> invalid(OpenLocation at, List<BackupEntry> checked) throws IOException {
        Set<BackupId> refused = at.hasKey() ? ids(checked, true) : Set.of();
        return at.acceptsUnsigned() && !refused.isEmpty()
                ? ids(BackupCatalog.listAll(at.withKey(true), (file, object) -> {}), true)
                : refused;
    }

    private static List<Row> rows(
            BackupRepository repository, List<BackupEntry> backups, Set<BackupId> valid, Set<BackupId> invalid)
            throws IOException {
        List<Row> rows = new ArrayList<>();
        for (BackupEntry backup : backups) {
            String signature =
                    valid.contains(backup.id()) ? "valid" : invalid.contains(backup.id()) ? INVALID : NOT_CHECKED;
            rows.add(
                    !backup.status().hasManifest()
                            ? withoutManifest(repository, backup)
                            : new Row(backup, backup.status().label(), signature, Optional.empty()));
        }
        return rows;
    }

    /** Returns the ids of the refused or of the accepted manifests. A manifest that the store has not returned is in neither set. */
    private static Set<BackupId> ids(List<BackupEntry> backups, boolean refused) {
        return backups.stream()
                .filter(backup -> backup.error().isEmpty() && (backup.status() == EntryStatus.CORRUPT) == refused)
                .map(BackupEntry::id)
                .collect(Collectors.toSet());
    }

    /** Returns the row of a backup without a usable manifest. Reads a corrupt manifest again, because the catalog does not keep the reason. */
    private static Row withoutManifest(BackupRepository repository, BackupEntry backup) throws IOException {
        if (backup.error().isPresent()) {
            return new Row(backup, "unread", NOT_CHECKED, backup.error().map(ToolException::reword));
        }
        try {
            repository.manifests().read(backup.id());
            return new Row(
                    backup,
                    "unread",
                    NOT_CHECKED,
                    Optional.of("The manifest has just changed. Run the command again."));
        } catch (BadManifestException e) {
            String status = e.kind() == BadManifestException.Kind.NEWER_FORMAT
                    ? "newer_format"
                    : backup.status().label();
            return new Row(backup, status, NOT_CHECKED, Optional.ofNullable(e.getMessage()));
        }
    }

    private static void printTable(Output output, List<Row> rows, boolean showsSignatures) {
        boolean severalProducts = rows.stream()
                        .flatMap(row -> row.backup().product().stream())
                        .map(HostProduct::name)
                        .distinct()
                        .count()
                > 1;
        List<List<String>> table = new ArrayList<>();
        table.add(new ArrayList<>(List.of(
                "ID",
                "TIME",
                "WRITER",
                "PRODUCT",
                "TABLES",
                "SIZE",
                "ADDED",
                "SERIES",
                "ENCRYPTED TO",
                "LOCKED UNTIL",
                "STATE")));
        for (Row row : rows) {
            table.add(new ArrayList<>(cells(row, showsSignatures)));
        }
        List<String> recipients = rows.stream()
                .flatMap(row -> row.backup().recipients().keys().stream())
                .distinct()
                .toList();
        boolean anySeries = rows.stream().anyMatch(row -> row.backup().series().isPresent());
        keepColumn(table, "PRODUCT", severalProducts);
        keepColumn(table, "ADDED", anySeries);
        keepColumn(table, "SERIES", anySeries);
        keepColumn(table, "ENCRYPTED TO", !recipients.isEmpty());
        keepColumn(
                table,
                "LOCKED UNTIL",
                rows.stream().anyMatch(row -> row.backup().lockedUntil().isPresent()));
        output.table(table);
        if (anySeries) {
            output.note(
                    "The backups of a series share the files in pieces/. A copy of the location needs all of them.");
        }
        if (!recipients.isEmpty()) {
            output.note("The recipients in full: " + DisplayFormats.names(recipients, DisplayFormats.MAX_NAMES) + ".");
        }
    }

    private static List<String> cells(Row row, boolean showsSignature) {
        BackupEntry backup = row.backup();
        return List.of(
                backup.id().clientId(),
                backup.timestamp().map(DisplayFormats::time).orElse(DisplayFormats.NONE),
                DisplayFormats.writer(backup).orElse(DisplayFormats.NONE),
                backup.product().map(HostProduct::name).orElse(DisplayFormats.NONE),
                row.error().isPresent() ? DisplayFormats.NONE : DisplayFormats.names(backup.tables(), MAX_TABLES),
                backup.sizeBytes().map(DisplayFormats::size).orElse(DisplayFormats.NONE),
                backup.increment()
                        .map(known -> DisplayFormats.size(known.addedBytes()))
                        .orElse(DisplayFormats.NONE),
                backup.series().map(SeriesId::value).orElse(DisplayFormats.NONE),
                shortRecipients(backup),
                backup.lockedUntil().map(DisplayFormats::lock).orElse(DisplayFormats.NONE),
                row.state(showsSignature));
    }

    private static String shortRecipients(BackupEntry backup) {
        List<String> beginnings = backup.recipients().keys().stream()
                .map(key -> key.substring(0, RECIPIENT_CHARACTERS) + "...")
                .toList();
        return beginnings.isEmpty() ? DisplayFormats.NONE : DisplayFormats.names(beginnings, MAX_RECIPIENTS);
    }

    private static void keepColumn(List<List<String>> table, String heading, boolean isNeeded) {
        int column = table.get(0).indexOf(heading);
        if (!isNeeded) {
            table.forEach(cells -> cells.remove(column));
        }
    }

    private void noteOthers(Output output, List<BackupEntry> all, List<Row> rows) {
        rows.stream()
                .filter(row -> row.error().isPresent())
                .limit(DisplayFormats.MAX_NAMES)
                .forEach(row -> output.note(
                        row.backup().id().clientId() + ": " + row.error().orElseThrow()));
        if (rows.size() < all.size()) {
            List<String> writers = all.stream()
                    .filter(backup -> !isWanted(backup))
                    .map(backup -> DisplayFormats.writer(backup).orElse("(unknown)"))
                    .distinct()
                    .toList();
            output.note("Left out: " + DisplayFormats.count(all.size() - rows.size(), "backup") + " of "
                    + DisplayFormats.names(writers, DisplayFormats.MAX_NAMES) + ".");
        }
    }

    private static void reportUnfinished(Output output, BackupRepository repository, List<BackupId> locked)
            throws IOException {
        List<String> unfinished = new ArrayList<>();
        for (BackupId id : locked) {
            // A node that dies between the commit and the removal of its lock leaves both a lock and a manifest.
            if (repository.manifests().state(id) == StoredManifests.State.ABSENT) {
                unfinished.add(id.clientId());
            }
        }
        output.fields(json -> json.strings("unfinished", unfinished));
        if (!unfinished.isEmpty()) {
            output.note("Unfinished, and so not listed: " + DisplayFormats.names(unfinished, DisplayFormats.MAX_NAMES)
                    + ".");
        }
    }

    /** Fails if the list has gaps, so that a script notices. A damaged backup is listed and is no failure. */
    private static void requireComplete(List<BackupEntry> all) {
        List<String> unread =
                all.stream().flatMap(backup -> backup.error().stream()).toList();
        if (!unread.isEmpty()) {
            throw new ToolException(
                    ExitCode.STORE,
                    "The store has not returned " + DisplayFormats.count(unread.size(), "manifest")
                            + ", so the list may lack the best backup. "
                            + ToolException.reword(unread.get(0)));
        }
    }

    private static void warnOfSignatures(OpenLocation at, List<Row> rows, Invocation invocation) {
        List<String> refused = rows.stream()
                .filter(row -> row.signature().equals(INVALID))
                .map(row -> row.backup().id().clientId())
                .toList();
        if (!refused.isEmpty()) {
            invocation.warn("These backups are not signed with the key in " + at.signingKeySource() + ": "
                    + DisplayFormats.names(refused, DisplayFormats.MAX_NAMES)
                    + ". Run the command show for one of them to see why.");
        }
    }

    /** Fails if the key fits no listed backup, so that a script notices. */
    private static void requireFittingKey(OpenLocation at, List<Row> rows) throws IOException {
        List<Row> checked = rows.stream()
                .filter(row -> !row.signature().equals(NOT_CHECKED))
                .toList();
        if (!checked.isEmpty()
                && checked.stream().allMatch(row -> row.signature().equals(INVALID))) {
            BackupId newest = checked.get(0).backup().id();
            try {
                at.repository().manifests().read(newest);
            } catch (BadManifestException e) {
                ToolException refusal = at.refusal(newest, e);
                throw new ToolException(refusal.code(), "The key fits no listed backup. " + refusal.getMessage());
            }
        }
    }
}
