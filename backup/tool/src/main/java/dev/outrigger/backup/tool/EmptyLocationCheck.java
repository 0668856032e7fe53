package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.KeepRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Makes sure that a location has no backups at all, before a node may start without data. Unfinished and deleted backups do not count. Used by one
 * thread, once.
 */
final class EmptyLocationCheck {

    private static final Pattern VARIABLE = Pattern.compile("\\$[({A-Z]");

    private final OpenLocation at;
    private final BackupRepository repository;
    private final Set<BackupId> locked = new TreeSet<>();

    /** The ids that have a lock or a tombstone. Their files are no sign of a lost manifest. */
    private final Set<BackupId> explained = new HashSet<>();

    private EmptyLocationCheck(OpenLocation at, BackupRepository repository) {
        this.at = at;
        this.repository = repository;
    }

    /**
     * Throws if the location has a backup, or may have one.
     *
     * @param writer the writer for which no backup was found
     * @return the unfinished backups
     */
    static List<String> require(OpenLocation at, WriterName writer) throws IOException {
        EmptyLocationCheck location = new EmptyLocationCheck(at, at.repository());
        location.requireExpanded();
        location.requireNoManifest(writer);
        location.requireReadableLocks();
        location.requireNoTraces();
        location.requireNoneBelow();
        return location.locked.stream().map(BackupId::clientId).toList();
    }

    /** Rejects a location with a variable that Kubernetes could not expand. It would be empty at every start, whatever the node has backed up. */
    private void requireExpanded() {
        if (VARIABLE.matcher(at.location().toString()).find()) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "The location " + at.location() + " has a variable that was not expanded. Give its value."
                            + " Kubernetes expands only $(NAME), and only if this container has that variable.");
        }
    }

    private void requireNoManifest(WriterName writer) throws IOException {
        List<BackupEntry> backups = BackupCatalog.listAll(repository, (file, object) -> {
            if (file instanceof RepositoryFileName.LockName lock) {
                locked.add(lock.id());
                explained.add(lock.id());
            } else if (file instanceof RepositoryFileName.ManifestName manifest) {
                explained.add(manifest.id());
            }
        });
        for (BackupEntry backup : backups) {
            if (!backup.status().hasManifest()) {
                requireReadable(backup.id());
            }
        }
        if (!backups.isEmpty()) {
            List<String> writers = backups.stream()
                    .map(backup -> DisplayFormats.writer(backup)
                            .map(name -> "'" + name + "'")
                            .orElse("a version that recorded no writer"))
                    .distinct()
                    .toList();
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    at.location() + " has no backup of writer '" + writer + "', but it has "
                            + DisplayFormats.count(backups.size(), "backup") + " of "
                            + DisplayFormats.names(writers, DisplayFormats.MAX_NAMES)
                            + ". Correct --writer or OUTRIGGER_BACKUP_WRITER, or give in its place an id that the command list shows."
                            + " If this node is new, give it a location of its own.");
        }
    }

    private void requireReadable(BackupId id) throws IOException {
        try {
            repository.manifests().readOrMalformed(id);
        } catch (BadManifestException e) {
            throw at.refusal(id, e);
        }
    }

    /** Checks the signatures of locks. If the first backup is unfinished, only its lock may show that the signing key is wrong. */
    private void requireReadableLocks() throws IOException {
        for (BackupId id : locked) {
            if (isRefused(repository, id) && !isRefused(at.withoutKey(), id)) {
                throw new ToolException(
                        ExitCode.SIGNATURE,
                        "The lock of the unfinished backup " + id.clientId() + " is not signed with this key. Check "
                                + at.signingKeySource() + ".");
            }
        }
    }

    private static boolean isRefused(BackupRepository reader, BackupId id) throws IOException {
        return reader.locks().read(id).filter(stored -> stored.lock().isEmpty()).isPresent();
    }

    /** Fails if files have lost their manifest, as after a lifecycle rule or an incomplete copy. They may still be the only copy of the data. */
    private void requireNoTraces() throws IOException {
        repository.forEach((file, object) -> {
            if (isTrace(file)) {
                throw trace(object.name().value());
            }
        });
        if (explained.isEmpty()) {
            repository.pieces().forEach((piece, bytes) -> {
                throw trace("pieces/");
            });
        }
    }

    private boolean isTrace(RepositoryFileName file) {
        if (file instanceof DataFileName data) {
            return Collections.disjoint(explained, data.possibleIds());
        }
        if (file instanceof WriterIndexEntry entry) {
            return !explained.contains(entry.id());
        }
        if (file instanceof RepositoryFileName.BackupRecordName named) {
            return !explained.contains(named.id());
        }
        // A node writes a keep record before its first backup. All other records imply that there was a backup.
        return explained.isEmpty() && !(file instanceof KeepRecordName);
    }

    private ToolException trace(String name) {
        return new ToolException(
                ExitCode.DAMAGED,
                at.location() + " has files of backups whose manifests are missing, such as " + name
                        + ". Put the manifests back. To start without data, use an empty location.");
    }

    private void requireNoneBelow() throws IOException {
        SublocationsWithBackups below = at.reportBackupsBelow();
        if (!below.locations().isEmpty()) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    at.location() + " has no backups, but there are some below it, at "
                            + DisplayFormats.names(below.locations(), DisplayFormats.MAX_NAMES)
                            + ". Give the location to which the node backs up.");
        }
    }
}
