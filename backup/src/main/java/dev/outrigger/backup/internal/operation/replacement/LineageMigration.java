package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.replacement.NewData.Fact;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of the migration of a state directory that reads the {@link LineageState} of any release. Up to 0.7.0, version 1 of the
 * {@link LineageFile} had only a part of it, and three more files had the rest. Each of the four may be missing.
 */
public record LineageMigration(Path directory) {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String NEW_DATA = "replacement.json";
    private static final String TOOL_RESTORES = "tool-restores.json";
    private static final String WAIT = "restore-wait.json";

    private interface Parser<T> {
        T parse(JsonObject json) throws IOException;
    }

    /** Changes no file, so it works on a full disk. */
    public LineageState read(LineageFile file, Set<Location> locations, Instant now) {
        return file.ofNewDirectory().orElseGet(() -> read(locations, file.isMember(), now));
    }

    private LineageState read(Set<Location> locations, boolean isMember, Instant now) {
        Optional<LineageState> stored = parse(LineageFile.NAME, LineageFile.FORMAT_VERSION, json -> {
            LineageState state = LineageState.read(json);
            if (json.longValue("format_version") == LineageFile.FORMAT_VERSION) {
                return state;
            }
            Optional<NewData> newData = newData(
                    Instant.parse(json.string("last_older")),
                    json.optionalBoolean("emptied").orElse(false));
            return withToolRestores(state.withNewData(newData), now);
        });
        return stored.orElseGet(() -> {
            Optional<NewData> newData = newData(Instant.EPOCH, false);
            // A node that has lost its lineage takes all backups for foreign, and so keeps them.
            LineageState first = Files.notExists(directory.resolve(LineageFile.NAME))
                    ? beforeStamps(newData, locations, isMember)
                    : LineageState.of(Lineage.from(now));
            return withToolRestores(first.withNewData(newData), now);
        });
    }

    /** The node owns the backups that a release without a lineage treated as its own. */
    private static LineageState beforeStamps(Optional<NewData> newData, Set<Location> locations, boolean isMember) {
        Instant unstampedFrom = newData.map(NewData::state)
                .filter(found -> !found.backedUp() || !found.clear().containsAll(locations))
                .map(ReplacementState::since)
                .orElse(Instant.EPOCH);
        return LineageState.of(Lineage.from(unstampedFrom))
                .withNewMember(newData.filter(found -> isMember
                                && !found.state().backedUp()
                                && found.state().held().isEmpty())
                        .map(NewData::asMember));
    }

    /** The node counts as having been ready, so that an upgrade takes none out of traffic. */
    private Optional<NewData> newData(Instant lastOlder, boolean wasEmptied) {
        Optional<Instant> searched = parse(WAIT, 1, json -> Instant.parse(json.string("since")));
        return parse(NEW_DATA, 1, ReplacementState::read)
                .map(state -> new NewData(state, lastOlder, Set.of(Fact.READY))
                        .with(Fact.EMPTIED, wasEmptied)
                        .with(Fact.SEARCHED, searched.equals(Optional.of(state.since()))));
    }

    private LineageState withToolRestores(LineageState state, Instant now) {
        return parse(TOOL_RESTORES, 1, json -> {
                    ToolRestoreState tool = ToolRestoreState.read(json);
                    List<RecordedRestore> unsettled = json.objects("unsettled").stream()
                            .map(restore -> unsettled(restore, tool))
                            .toList();
                    RestoreTimes times = unsettled.isEmpty() ? RestoreTimes.NONE : RestoreTimes.NONE.with(now);
                    return state.withToolRestores(tool, unsettled)
                            .withLineage(state.lineage().withRestoreTimes(times));
                })
                .orElse(state);
    }

    /** Release 0.5.0 did not store when the tool began. */
    private static RecordedRestore unsettled(JsonObject json, ToolRestoreState tool) {
        return RecordedRestore.byTool(
                new BackupId(json.string("backup_id")),
                Instant.parse(json.string("backup_time")),
                JsonSets.parse(json, "tables", TableName::new),
                json.optionalString("time")
                        .map(Instant::parse)
                        .or(tool::learnedAt)
                        .orElse(Instant.EPOCH),
                json.optionalBoolean("whole").orElse(false));
    }

    /** Returns empty for a file that is missing, damaged or of a later version. It costs only what it contains. */
    private <T> Optional<T> parse(String name, int latestVersion, Parser<T> parser) {
        Path file = directory.resolve(name);
        try {
            JsonObject json = JsonReader.object(Files.readAllBytes(file), Integer.MAX_VALUE);
            if (json.longValue("format_version") > latestVersion) {
                throw new IOException("A later version has written the file");
            }
            return Optional.of(parser.parse(json));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | JsonFormatException | IllegalArgumentException | DateTimeException e) {
            LOG.warn(
                    "{} cannot be read, so this node has forgotten what it knew of its backups and restores. It keeps the backups"
                            + " that it does not remember, and may show a replacement notice. If no data is missing, dismiss the notice.",
                    file,
                    e);
            return Optional.empty();
        }
    }

    /** Returns the files that mean nothing beside today's version of the {@link LineageFile}. */
    public List<Path> oldFiles() {
        return Stream.of(NEW_DATA, TOOL_RESTORES, WAIT).map(directory::resolve).toList();
    }
}
