package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.RestoreRules.WEEK;
import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The tables that nodes have replaced on one volume. Of each table, the oldest and the newest copy stay for 7 days, or until an
 * acknowledgement. A copy is recognized by its {@linkplain Table#NOTES file that no backup has}.
 */
final class SetAsideCopies {

    /** It was replaced between the two times. */
    private record Copy(String table, Table content, Instant earliest, Instant latest) {}

    /** The oldest first. */
    private final List<Copy> copies = new ArrayList<>();

    private final Set<Copy> acknowledged = new HashSet<>();
    private final Map<String, Table> live = new HashMap<>();

    /** Notes what a restore would replace now. */
    void noteLive(Volume volume) throws IOException {
        live.clear();
        live.putAll(volume.read());
    }

    /** @param table empty for all */
    void acknowledged(Optional<String> table) {
        copies.stream()
                .filter(copy -> table.orElse(copy.table).equals(copy.table))
                .forEach(acknowledged::add);
    }

    /** Forgets the copies that were lost with the disk. */
    void noteLoss(Volume volume) {
        if (!Files.exists(volume.data())) {
            copies.clear();
        }
    }

    void check(World world, Volume volume) throws IOException {
        Instant now = world.clock.instant();
        volume.read().forEach((name, table) -> {
            Table before = live.getOrDefault(name, table);
            if (!before.side().equals(table.side())) {
                copies.add(new Copy(name, before, world.observedAt, now));
            }
        });
        noteLive(volume);
        if (copies.isEmpty()) {
            return;
        }
        Set<String> found = notesIn(volume.data());
        List<Copy> gone = copies.stream()
                .filter(copy -> !found.contains(copy.content.notes(copy.table)))
                .toList();
        for (Copy copy : gone) {
            require(
                    acknowledged.contains(copy) || !now.isBefore(copy.earliest.plus(WEEK)) || isInTheMiddle(copy),
                    "a restore has destroyed what no backup has",
                    copy);
        }
        copies.removeAll(gone);
    }

    /** Checks that the copies are bounded. Called when the node has had time to remove them. */
    void checkRemoved(World world) {
        for (Copy copy : copies) {
            require(
                    !acknowledged.contains(copy)
                            && !world.clock.instant().isAfter(copy.latest.plus(WEEK))
                            && ofTable(copy).size() <= 2,
                    "a replaced table stays too long",
                    copy);
        }
    }

    private boolean isInTheMiddle(Copy copy) {
        List<Copy> all = ofTable(copy);
        int index = all.indexOf(copy);
        return index + 1 < all.size()
                && all.subList(0, index).stream()
                        .anyMatch(older -> older.latest.plus(WEEK).isAfter(all.get(index + 1).earliest));
    }

    private List<Copy> ofTable(Copy copy) {
        return copies.stream().filter(other -> other.table.equals(copy.table)).toList();
    }

    /** Checks that the result of a restore that has just ended says where a table is. */
    void checkResult(Volume volume, JsonObject table) throws IOException {
        String name = table.string("name");
        Table before = live.get(name);
        if (before != null && !before.side().equals(volume.read().get(name).side())) {
            Optional<String> place = table.optionalString("set_aside");
            require(place.isPresent(), "the result of a restore does not say where the replaced table is", table);
            require(
                    notesIn(Path.of(place.get())).equals(Set.of(before.notes(name))),
                    "the replaced table is not where the result says",
                    place.get());
        }
    }

    private static Set<String> notesIn(Path directory) throws IOException {
        Set<String> notes = new HashSet<>();
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file :
                        files.filter(each -> each.endsWith(Table.NOTES)).toList()) {
                    notes.add(Files.readString(file));
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return notes;
    }

    void copyTo(SetAsideCopies other) {
        other.copies.addAll(copies);
        other.acknowledged.addAll(acknowledged);
    }
}
