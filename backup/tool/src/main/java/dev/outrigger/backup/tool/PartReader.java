package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.archive.tar.ZstdNativeLibrary;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.BackupReader;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.ops.UnsupportedLibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Reads parts of a backup with the library's verification, and reports those that are damaged or were not returned. Used once. */
final class PartReader {

    private static final int MAX_PARALLEL_SHARDS = 4;

    /** The heap to allow for each shard that is being read. An archive of an earlier version can list all its files at once. */
    private static final long HEAP_BYTES_PER_SHARD = 64 << 20;

    private final OpenLocation at;
    private final Manifest backup;
    private final List<BackupPart> parts;
    private final Map<ObjectName, Finding> findings = new ConcurrentHashMap<>();

    PartReader(OpenLocation at, Manifest backup, List<BackupPart> parts) {
        this.at = at;
        this.backup = backup;
        this.parts = parts;
    }

    private record Finding(BackupPart part, String state, Damage damage, Optional<StoreException> failure) {}

    /** Reads several shards at once, with a progress bar on a terminal. */
    void inParallel(PartReceiver receiver, Invocation invocation) throws IOException {
        long fitting = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_SHARD;
        try (TerminalProgress progress =
                new TerminalProgress(Optional.of(invocation.err()).filter(any -> invocation.terminal()))) {
            read(receiver, progress, (int) Math.max(1, Math.min(MAX_PARALLEL_SHARDS, fitting)));
        }
    }

    /** Reads one part after the other, for a receiver that prints. */
    void inOrder(PartReceiver receiver) throws IOException {
        read(receiver, new TerminalProgress(Optional.empty()), 0);
    }

    private void read(PartReceiver receiver, TerminalProgress progress, int parallelShards) throws IOException {
        // Metadata is not compressed, and a restore reads it before it has a directory.
        if (parts.stream().anyMatch(part -> part.shard().isPresent())) {
            loadZstd(Path.of(System.getProperty("java.io.tmpdir")));
        }
        BackupRepository repository = at.repositoryForDownload();
        try {
            new BackupReader(repository, progress, Throttle.NONE, parallelShards)
                    .read(backup, parts, new Recorder(repository, receiver));
        } catch (RejectedRequestException e) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    "Backup " + backup.id().clientId()
                            + " was deleted while it was read. Choose another backup from those that the command list shows.");
        } catch (BadManifestException e) {
            throw at.refusal(backup.id(), e);
        }
    }

    /** Loads zstd from the temporary directory, or else from {@code fallback}. A command that writes calls this first with its own directory. */
    static void loadZstd(Path fallback) {
        try {
            ZstdNativeLibrary.load(fallback);
        } catch (UnsupportedLibraryException e) {
            throw new ToolException(
                    ExitCode.FAILED,
                    "The native library of zstd cannot be loaded from the temporary directory. Run java with"
                            + " -Djava.io.tmpdir=DIRECTORY, for a directory that can be written and is not mounted noexec,"
                            + " such as the state directory of the node.",
                    e);
        }
    }

    boolean hasFindings() {
        return !findings.isEmpty();
    }

    /** Reports the findings, and throws if there are any. Damage has priority over a failure of the store, since it is permanent. */
    void requireIntact(Output output) {
        List<Finding> found = parts.stream()
                .flatMap(part -> Optional.ofNullable(findings.get(part.file().name())).stream())
                .toList();
        output.array("findings");
        found.forEach(finding -> report(output, finding));
        List<Finding> unread =
                found.stream().filter(finding -> finding.failure().isPresent()).toList();
        String ofAll = " of " + DisplayFormats.count(parts.size(), "file");
        int damaged = found.size() - unread.size();
        if (found.stream().anyMatch(finding -> finding.damage().kind() == Damage.Kind.NEWER_FORMAT)) {
            throw new ToolException(
                    ExitCode.DAMAGED,
                    "Backup " + backup.id().clientId() + " has files in a newer format, which may be intact."
                            + " Use the version of the tool that has made the backup, or a later one.");
        }
        if (damaged > 0) {
            throw new ToolException(
                    ExitCode.DAMAGED,
                    "Backup " + backup.id().clientId() + " is damaged: " + damaged + ofAll
                            + (damaged == 1 ? " is" : " are")
                            + " missing or corrupt. Use another backup for that data, or put back intact copies of the files.");
        }
        if (!unread.isEmpty()) {
            throw new ToolException(
                    ExitCode.STORE,
                    Sentences.join(
                            "The store has not returned " + unread.size() + ofAll + ", which may be intact",
                            unread.get(0).damage().reason()),
                    unread.get(0).failure().orElse(null));
        }
    }

    private static void report(Output output, Finding finding) {
        BackupPart part = finding.part();
        output.line(finding.state() + ": " + part.file().name() + " (table "
                + part.table().name() + ", "
                + part.shard().map(shard -> "shard " + shard.describe()).orElse("metadata") + "): "
                + finding.damage().sentence());
        output.element(json -> json.field("file", part.file().name().value())
                .field("table", part.table().name().value())
                .anyField("shard", part.shard().map(ManifestShard::id).orElse(null))
                .field("state", finding.state())
                .field("reason", finding.damage().reason()));
    }

    /** Records the findings, and passes everything on. */
    private final class Recorder implements PartReceiver {

        private final BackupRepository repository;
        private final PartReceiver receiver;

        Recorder(BackupRepository repository, PartReceiver receiver) {
            this.repository = repository;
            this.receiver = receiver;
        }

        @Override
        public void metadata(TableMetadata metadata) throws IOException {
            receiver.metadata(metadata);
        }

        @Override
        public ArchiveDestination destination(BackupPart shard) throws IOException {
            return receiver.destination(shard);
        }

        @Override
        public void ended(BackupPart part, Optional<DamagedFile> damage) throws IOException {
            damage.ifPresent(file -> findings.put(
                    part.file().name(), new Finding(part, file.state().label(), file.damage(), Optional.empty())));
            damage.ifPresent(at.damage()::add);
            receiver.ended(part, damage);
        }

        /** Records an unreadable file and continues, as after a bad sector or with a wrong owner. Stops if the store does not answer at all. */
        @Override
        public void unread(BackupPart part, StoreException failure) throws IOException {
            if (repository.stat(new BackupNames(backup.id()).manifest()).isEmpty()) {
                throw failure;
            }
            Damage unread = Damage.of(Damage.Kind.UNREAD, ToolException.describe(failure));
            findings.put(part.file().name(), new Finding(part, "unread", unread, Optional.of(failure)));
        }
    }
}
