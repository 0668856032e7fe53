package dev.outrigger.backup.internal.directory;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** What a host has set on a {@link DirectoryTablesBuilder}, whose methods explain the fields. Only the builder changes them. */
public final class DirectorySettings {

    static final Duration DEFAULT_CHECKPOINT_TIMEOUT = Duration.ofMinutes(10);

    final Path root;
    public final boolean isOneTable;
    final DirectoryTables.TableAction closer;
    final DirectoryTables.TableAction opener;
    public Optional<Function<? super TableName, ? extends Lock>> writeLock = Optional.empty();
    public Predicate<String> changedInPlace = file -> false;
    public Predicate<String> appendOnly = file -> false;
    public Predicate<String> immutable = file -> false;
    public Optional<Predicate<String>> tables = Optional.empty();
    public Predicate<String> excluded = file -> false;
    public Optional<DirectoryTables.Fingerprint> fingerprint = Optional.empty();
    public Optional<DirectoryTables.Checkpoint> checkpoint = Optional.empty();
    public Duration checkpointTimeout = DEFAULT_CHECKPOINT_TIMEOUT;

    // Tests replace these to simulate other systems, move the time, fill the volume, and stop at each step of a
    // restore.
    Path process = Path.of("/proc/self");
    LongSupplier nanoTime = System::nanoTime;
    Function<Path, File> volume = directory -> new File(directory.toString());
    TableDirectorySwap.StepListener listener = TableDirectorySwap.StepListener.NONE;

    public DirectorySettings(
            Path root, boolean isOneTable, DirectoryTables.TableAction closer, DirectoryTables.TableAction opener) {
        this.root = requireNonNull(root, "root").toAbsolutePath();
        this.isOneTable = isOneTable;
        this.closer = requireNonNull(closer, "closer");
        this.opener = requireNonNull(opener, "opener");
    }

    /** Tells whether a path within a table is no data of the host, whatever the host has excluded. */
    boolean isForeign(String path) {
        return (isOneTable && SingleTableDirectory.FOREIGN.contains(path))
                || RunFiles.isName(path.substring(path.lastIndexOf('/') + 1));
    }

    boolean isImmutable(String file) {
        return immutable.test(file) && !changedInPlace.test(file);
    }

    Optional<String> fingerprintOf(Path table) throws Exception {
        return fingerprint.isPresent() ? Optional.of(fingerprint.get().of(table)) : Optional.empty();
    }
}
