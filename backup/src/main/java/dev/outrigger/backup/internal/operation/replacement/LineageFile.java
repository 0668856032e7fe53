package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/** Stores the {@link LineageState} in the state directory. After the start, only {@link LineageTracker} uses it, under its lock. */
public final class LineageFile {

    private static final Log LOG = Log.of("outrigger.backup");

    public static final String NAME = ".lineage.json";
    static final int FORMAT_VERSION = 2;

    private final Path directory;
    private final boolean isMember;
    private Optional<LineageState> ofNewDirectory = Optional.empty();

    /** What the file is known to contain. */
    private byte[] stored = {};

    /** @param isMember whether the node is a member of a cluster */
    public LineageFile(Path directory, boolean isMember) {
        this.directory = directory;
        this.isMember = isMember;
    }

    /** Begins the state of a new directory, whatever files are left in it. If it is full, a later change writes the file. */
    public void begin(Instant now) {
        LineageState state = LineageState.ofNewData(now);
        ofNewDirectory =
                Optional.of(isMember ? state.withNewMember(state.newData().map(NewData::asMember)) : state);
        try {
            DurableFile.createDirectories(directory);
            write(ofNewDirectory.get());
        } catch (IOException e) {
            LOG.warn(
                    "{} After a restart this node may not look for backups that it needs.",
                    IoCause.of(e).explain("Cannot write " + directory.resolve(NAME)),
                    e);
        }
    }

    boolean isMember() {
        return isMember;
    }

    /** Returns empty unless this process has {@linkplain #begin begun} the state. */
    Optional<LineageState> ofNewDirectory() {
        return ofNewDirectory;
    }

    /** Stores a state, unless that is done. */
    void write(LineageState state) throws IOException {
        byte[] content = JsonWriter.object(json -> state.write(json.field("format_version", FORMAT_VERSION)));
        if (!Arrays.equals(content, stored)) {
            DurableFile.commit(directory.resolve(NAME), content);
            stored = content;
        }
    }
}
