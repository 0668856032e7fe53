package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node remembers about its data and the backups of its writer. Immutable.
 *
 * @param newData present from a start with a new state directory or an emptied data directory, until a complete restore or a dismissal
 * @param filled the tables in directories that had files when the node last looked, and were not dropped
 * @param recordedRestores the oldest first. No table is in two of them
 * @param newMember present while this member of a cluster does not know whether its shards have survived
 */
public record LineageState(
        Lineage lineage,
        Optional<NewData> newData,
        Set<TableName> filled,
        Map<Location, NoticeCause> noticeCauses,
        Map<Location, PendingAdoption> adoptions,
        List<RecordedRestore> recordedRestores,
        Optional<NewMember> newMember,
        ToolRestoreState tool) {

    public LineageState {
        filled = Set.copyOf(filled);
        noticeCauses = Collections.unmodifiableMap(new LinkedHashMap<>(noticeCauses));
        adoptions = Collections.unmodifiableMap(new LinkedHashMap<>(adoptions));
        recordedRestores = List.copyOf(recordedRestores);
    }

    static LineageState of(Lineage lineage) {
        return new LineageState(
                lineage,
                Optional.empty(),
                Set.of(),
                Map.of(),
                Map.of(),
                List.of(),
                Optional.empty(),
                ToolRestoreState.NONE);
    }

    static LineageState ofNewData(Instant now) {
        Instant since = now.truncatedTo(ChronoUnit.MILLIS);
        return of(Lineage.from(since))
                .withNewData(Optional.of(new NewData(ReplacementState.of(since), Instant.EPOCH, Set.of())));
    }

    LineageState withLineage(Lineage next) {
        return new LineageState(next, newData, filled, noticeCauses, adoptions, recordedRestores, newMember, tool);
    }

    LineageState withNewData(Optional<NewData> next) {
        return new LineageState(lineage, next, filled, noticeCauses, adoptions, recordedRestores, newMember, tool);
    }

    /** Changes what is known of new data, if there is any. */
    LineageState withReplacement(UnaryOperator<ReplacementState> change) {
        return withNewData(newData.map(data -> data.withState(change)));
    }

    LineageState withFilled(Set<TableName> next) {
        return new LineageState(lineage, newData, next, noticeCauses, adoptions, recordedRestores, newMember, tool);
    }

    LineageState withNoticeCause(NoticeCause cause) {
        Map<Location, NoticeCause> next = new LinkedHashMap<>(noticeCauses);
        next.put(cause.location(), cause);
        return new LineageState(lineage, newData, filled, next, adoptions, recordedRestores, newMember, tool);
    }

    LineageState withoutNoticeCauses(Predicate<Location> ended) {
        Map<Location, NoticeCause> next = new LinkedHashMap<>(noticeCauses);
        next.keySet().removeIf(ended);
        return new LineageState(lineage, newData, filled, next, adoptions, recordedRestores, newMember, tool);
    }

    LineageState withAdoptions(List<PendingAdoption> added) {
        Map<Location, PendingAdoption> next = new LinkedHashMap<>(adoptions);
        added.forEach(adoption -> next.put(adoption.location(), adoption));
        return new LineageState(lineage, newData, filled, noticeCauses, next, recordedRestores, newMember, tool);
    }

    LineageState withoutAdoptions(Predicate<PendingAdoption> ended) {
        Map<Location, PendingAdoption> next = new LinkedHashMap<>(adoptions);
        next.values().removeIf(ended);
        return new LineageState(lineage, newData, filled, noticeCauses, next, recordedRestores, newMember, tool);
    }

    LineageState withRestores(List<RecordedRestore> next) {
        return new LineageState(lineage, newData, filled, noticeCauses, adoptions, next, newMember, tool);
    }

    LineageState withNewMember(Optional<NewMember> next) {
        return new LineageState(lineage, newData, filled, noticeCauses, adoptions, recordedRestores, next, tool);
    }

    LineageState withTool(ToolRestoreState next) {
        return new LineageState(lineage, newData, filled, noticeCauses, adoptions, recordedRestores, newMember, next);
    }

    /** Adds restores by the backup tool, the oldest first. They replace what the node has restored itself. */
    LineageState withToolRestores(ToolRestoreState next, List<RecordedRestore> restores) {
        LineageState learned = withTool(next).withLaterRestores(restores);
        return restores.isEmpty() ? learned : learned.withReplacement(ReplacementState::withoutRestored);
    }

    /** Adds restores, the oldest first. Each takes its tables from the earlier ones. */
    LineageState withLaterRestores(List<RecordedRestore> later) {
        List<RecordedRestore> next = new ArrayList<>(recordedRestores);
        for (RecordedRestore restore : later) {
            next.replaceAll(earlier -> earlier.without(restore.tables()));
            next.add(restore);
            next.removeIf(each -> each.tables().isEmpty());
        }
        return withRestores(next);
    }

    /** Returns the sequence number of the last backup at a location from before the notice. */
    Optional<Long> lastBeforeNotice(Location location) {
        return noticeCause(location).flatMap(NoticeCause::lastBefore);
    }

    Optional<NoticeCause> noticeCause(Location location) {
        return Optional.ofNullable(noticeCauses.get(location));
    }

    Optional<PendingAdoption> adoption(Location location) {
        return Optional.ofNullable(adoptions.get(location));
    }

    /** Tells whether a location has foreign backups that a restore is about to adopt, or may still adopt. */
    boolean mayAdoptByRestore(Location location) {
        return adoption(location)
                .map(PendingAdoption::isByRestore)
                .orElse(noticeCause(location).isPresent());
    }

    Set<TableName> restoredTables(Predicate<RecordedRestore> counts) {
        return recordedRestores.stream()
                .filter(counts)
                .flatMap(each -> each.tables().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Tells whether the tool has restored a backup that the node has not found yet, and no location shows that a table is missing. */
    boolean isPresumedRestored() {
        return recordedRestores.stream().anyMatch(RecordedRestore::isPresumed)
                && isAllThatIsNeeded(restoredTables(RecordedRestore::mayBeReal));
    }

    /** Returns the new data, unless the backup tool has brought the old data back. */
    Optional<NewData> awaitingRestore() {
        return newData.filter(any -> !isPresumedRestored());
    }

    boolean isAllThatIsNeeded(Set<TableName> back) {
        return noticeCauses.values().stream()
                .allMatch(seen -> back.containsAll(seen.needed().tables()));
    }

    boolean hasNotice() {
        return !notices().isEmpty() || lineage.shardLosses().stream().anyMatch(ShardLoss::isOpen);
    }

    /** Returns the causes of the replacement notice, except those that a restore or a dismissal is about to resolve. */
    List<NoticeCause> notices() {
        return noticeCauses.values().stream()
                .filter(seen -> adoption(seen.location())
                        .filter(due -> due.includes(seen.time()))
                        .isEmpty())
                .filter(seen -> !isPresumedRestored()
                        || recordedRestores.stream()
                                .noneMatch(recordedRestore -> recordedRestore.isPresumed()
                                        && !seen.time().isAfter(recordedRestore.time())))
                .toList();
    }

    void write(JsonWriter json) {
        lineage.write(json);
        json.strings("filled", JsonSets.sorted(filled))
                .objects("notice_causes", List.copyOf(noticeCauses.values()), (fields, each) -> each.write(fields))
                .objects("adoptions", List.copyOf(adoptions.values()), (fields, each) -> each.write(fields))
                .objects("restores", recordedRestores, (fields, each) -> each.write(fields));
        newMember.ifPresent(member -> json.object("new_member", member::write));
        newData.ifPresent(data -> json.object("new_data", data::write));
        json.object("tool_restores", tool::write);
    }

    /** Also throws a {@link RuntimeException} if a field is malformed. */
    static LineageState read(JsonObject json) throws IOException {
        Optional<JsonObject> newData = json.optionalObject("new_data");
        return new LineageState(
                Lineage.read(json),
                newData.isPresent() ? Optional.of(NewData.read(newData.get())) : Optional.empty(),
                JsonSets.parse(json, "filled", TableName::new),
                byLocation(json.objects("notice_causes").stream().map(NoticeCause::read), NoticeCause::location),
                byLocation(json.objects("adoptions").stream().map(PendingAdoption::read), PendingAdoption::location),
                json.objects("restores").stream().map(RecordedRestore::read).toList(),
                json.optionalObject("new_member").map(NewMember::read),
                json.optionalObject("tool_restores").map(ToolRestoreState::read).orElse(ToolRestoreState.NONE));
    }

    private static <T> Map<Location, T> byLocation(Stream<T> values, Function<T, Location> location) {
        return values.collect(Collectors.toMap(location, value -> value, (first, last) -> last, LinkedHashMap::new));
    }
}
