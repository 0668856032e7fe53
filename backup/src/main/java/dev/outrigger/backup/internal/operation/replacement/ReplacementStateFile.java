package dev.outrigger.backup.internal.operation.replacement;

import static java.util.Objects.requireNonNull;

import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import dev.outrigger.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Stores the {@link ReplacementState} in the state directory. The file is missing if an earlier version has created the directory, and after
 * a complete restore or a dismissal. Only {@link LineageTracker} changes it. Safe for use by many threads.
 */
public final class ReplacementStateFile {

    private static final Log LOG = Log.of("outrigger.backup");
    public static final String NAME = "replacement.json";
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final Path file;
    private boolean isOfNewDirectory;

    /** Changed only under the lock of this object. */
    private volatile Optional<ReplacementState> state;

    private ReplacementStateFile(Path file, Optional<ReplacementState> state) {
        this.file = file;
        this.state = state;
    }

    /** Begins the state in a new directory. */
    public static ReplacementStateFile create(Path directory, Instant now) {
        ReplacementStateFile created = new ReplacementStateFile(directory.resolve(NAME), Optional.empty());
        created.isOfNewDirectory = true;
        created.begin(now);
        return created;
    }

    /** Begins the state for new data. If the directory is full, the next change writes the file. */
    synchronized void begin(Instant now) {
        state = Optional.of(ReplacementState.of(now.truncatedTo(ChronoUnit.MILLIS)));
        try {
            DurableFile.createDirectories(requireNonNull(file.toAbsolutePath().getParent()));
            write(state.orElseThrow());
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write {}: {}. After a restart this node may not look for backups that it needs. {}",
                    file,
                    IoCause.of(e).clause(),
                    IoCause.of(e).remedy(),
                    e);
        }
    }

    /** Reads the state of a directory that was in use before. If it is unreadable, the node does not wait for a restore, but no backup is lost. */
    public static ReplacementStateFile open(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return new ReplacementStateFile(
                    file, Optional.of(ReplacementState.read(JsonReader.object(Files.readAllBytes(file), MAX_BYTES))));
        } catch (NoSuchFileException e) {
            return new ReplacementStateFile(file, Optional.empty());
        } catch (IOException | JsonFormatException e) {
            LOG.warn(
                    "{} cannot be read, so this node does not know whether its data is new."
                            + " If data is missing, restore a backup. Otherwise delete the file.",
                    file,
                    e);
            return new ReplacementStateFile(file, Optional.empty());
        }
    }

    boolean isOfNewDirectory() {
        return isOfNewDirectory;
    }

    Optional<ReplacementState> state() {
        return state;
    }

    /** Changes the state, unless it has ended. */
    synchronized void update(UnaryOperator<ReplacementState> change) throws IOException {
        Optional<ReplacementState> changed = state.map(change);
        if (!changed.equals(state)) {
            write(changed.orElseThrow());
            state = changed;
        }
    }

    private void write(ReplacementState content) throws IOException {
        DurableFile.commit(file, JsonWriter.object(content::write));
    }

    synchronized void end() throws IOException {
        if (state.isPresent()) {
            Files.deleteIfExists(file);
            state = Optional.empty();
        }
    }
}
