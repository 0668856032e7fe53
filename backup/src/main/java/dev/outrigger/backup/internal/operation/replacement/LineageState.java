package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a node remembers about its data and the backups of its writer. Immutable.
 *
 * @param lastOlder the time of the newest backup that the first scan with new data found. That backup predates the data, whatever the clocks say
 * @param wasEmptied whether the data is new because the data directory was empty, while the state directory had survived
 * @param filled the tables in directories that had files when the node last looked, and were not dropped
 * @param recordedRestores the oldest first. No table is in two of them
 * @param newMember present while this member of a cluster does not know whether its shards have survived
 */
record LineageState(
        Lineage lineage,
        Instant lastOlder,
        boolean wasEmptied,
        Set<TableName> filled,
        Map<Location, NoticeCause> noticeCauses,
        Map<Location, PendingAdoption> adoptions,
        List<RecordedRestore> recordedRestores,
        Optional<NewMember> newMember) {

    private static final int FORMAT_VERSION = 1;

    LineageState {
        filled = Set.copyOf(filled);
        noticeCauses = Collections.unmodifiableMap(new LinkedHashMap<>(noticeCauses));
        adoptions = Collections.unmodifiableMap(new LinkedHashMap<>(adoptions));
        recordedRestores = List.copyOf(recordedRestores);
    }

    static LineageState of(Lineage lineage, boolean wasEmptied) {
        return new LineageState(
                lineage, Instant.EPOCH, wasEmptied, Set.of(), Map.of(), Map.of(), List.of(), Optional.empty());
    }

    LineageState withLineage(Lineage next) {
        return new LineageState(
                next, lastOlder, wasEmptied, filled, noticeCauses, adoptions, recordedRestores, newMember);
    }

    LineageState withLastOlder(Instant next) {
        return new LineageState(
                lineage, next, wasEmptied, filled, noticeCauses, adoptions, recordedRestores, newMember);
    }

    LineageState withFilled(Set<TableName> next) {
        return new LineageState(
                lineage, lastOlder, wasEmptied, next, noticeCauses, adoptions, recordedRestores, newMember);
    }

    LineageState withNoticeCause(NoticeCause cause) {
        Map<Location, NoticeCause> next = new LinkedHashMap<>(noticeCauses);
        next.put(cause.location(), cause);
        return new LineageState(lineage, lastOlder, wasEmptied, filled, next, adoptions, recordedRestores, newMember);
    }

    LineageState withoutNoticeCauses(Predicate<Location> ended) {
        Map<Location, NoticeCause> next = new LinkedHashMap<>(noticeCauses);
        next.keySet().removeIf(ended);
        return new LineageState(lineage, lastOlder, wasEmptied, filled, next, adoptions, recordedRestores, newMember);
    }

    LineageState withAdoptions(List<PendingAdoption> added) {
        Map<Location, PendingAdoption> next = new LinkedHashMap<>(adoptions);
        added.forEach(adoption -> next.put(adoption.location(), adoption));
        return new LineageState(
                lineage, lastOlder, wasEmptied, filled, noticeCauses, next, recordedRestores, newMember);
    }

    LineageState withoutAdoptions(Predicate<PendingAdoption> ended) {
        Map<Location, PendingAdoption> next = new LinkedHashMap<>(adoptions);
        next.values().removeIf(ended);
        return new LineageState(
                lineage, lastOlder, wasEmptied, filled, noticeCauses, next, recordedRestores, newMember);
    }

    LineageState withRestores(List<RecordedRestore> next) {
        return new LineageState(lineage, lastOlder, wasEmptied, filled, noticeCauses, adoptions, next, newMember);
    }

    LineageState withNewMember(Optional<NewMember> next) {
        return new LineageState(
                lineage, lastOlder, wasEmptied, filled, noticeCauses, adoptions, recordedRestores, next);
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

    /** Returns the sequence number of the hold that the notice has at a location. */
    Optional<Long> hold(Location location) {
        return noticeCause(location).flatMap(NoticeCause::hold);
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
                && isAllThatIsNeeded(restoredTables(each -> each.status() != RecordedRestore.Status.OTHER));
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

    byte[] encode() {
        return JsonWriter.object(json -> {
            json.field("format_version", FORMAT_VERSION);
            lineage.write(json);
            json.field("last_older", lastOlder)
                    .field("emptied", wasEmptied)
                    .strings("filled", JsonSets.sorted(filled))
                    .objects("notice_causes", List.copyOf(noticeCauses.values()), (fields, each) -> each.write(fields))
                    .objects("adoptions", List.copyOf(adoptions.values()), (fields, each) -> each.write(fields))
                    .objects("restores", recordedRestores, (fields, each) -> each.write(fields));
            newMember.ifPresent(member -> json.object("new_member", member::write));
        });
    }

    /** @throws IOException if the document is malformed, or of a later version */
    static LineageState decode(byte[] document) throws IOException {
        try {
            JsonObject json = JsonReader.object(document, Integer.MAX_VALUE);
            if (json.longValue("format_version") != FORMAT_VERSION) {
                throw new IOException("A later version has written the list of this node's backups");
            }
            Map<Location, NoticeCause> noticeCauses = new LinkedHashMap<>();
            json.objects("notice_causes").stream()
                    .map(NoticeCause::read)
                    .forEach(each -> noticeCauses.put(each.location(), each));
            Map<Location, PendingAdoption> adoptions = new LinkedHashMap<>();
            json.objects("adoptions").stream()
                    .map(PendingAdoption::read)
                    .forEach(each -> adoptions.put(each.location(), each));
            return new LineageState(
                    Lineage.read(json),
                    Instant.parse(json.string("last_older")),
                    json.optionalBoolean("emptied").orElse(false),
                    JsonSets.parse(json, "filled", TableName::new),
                    noticeCauses,
                    adoptions,
                    json.objects("restores").stream().map(RecordedRestore::read).toList(),
                    json.optionalObject("new_member").map(NewMember::read));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            throw new IOException("The list of this node's backups is damaged", e);
        }
    }
}
