package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.missing.Expectation.Backup;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What has become of each {@link Expectation}. Each change has a higher revision, so the members of a cluster can merge their copies in any
 * order. Immutable.
 */
record Expectations(Map<Expectation, Mark> marks) {

    static final Expectations NONE = new Expectations(Map.of());

    /** How many backups of a location are remembered beside the last one. A location that is emptied again and again reaches this. */
    static final int MAX_EARLIER = 20;

    private static final int FORMAT_VERSION = 1;
    private static final Comparator<Backup> BY_ORDER =
            Comparator.comparingLong(Backup::order).thenComparing(Backup::token);

    /** Of two changes with the same revision, the one that is declared later wins. */
    enum State {
        PRESENT,
        /** A newer backup has followed while the store did not tell whether this one exists. */
        UNCHECKED,
        MISSING,
        /** It has gone, and the operator has accepted that. */
        ACCEPTED
    }

    record Mark(State state, long revision) {

        private static final Comparator<Mark> ORDER =
                Comparator.comparingLong(Mark::revision).thenComparing(Mark::state);
    }

    Expectations {
        marks = Map.copyOf(marks);
    }

    boolean is(Expectation expected, State state) {
        Mark mark = marks.get(expected);
        return mark != null && mark.state() == state;
    }

    /** Returns the expectations of one kind, in a stable order. */
    <T extends Expectation> Stream<T> all(Class<T> kind) {
        return marks.keySet().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .sorted(Comparator.comparing(Object::toString));
    }

    Optional<Backup> last(Location location, WriterName writer) {
        return all(Backup.class).filter(each -> each.isOf(location, writer)).max(BY_ORDER);
    }

    Expectations with(Expectation expected, State state) {
        Mark old = marks.get(expected);
        return is(expected, state)
                ? this
                : merge(new Expectations(Map.of(expected, new Mark(state, old == null ? 0 : old.revision() + 1))));
    }

    /** Changes the state only if it is a given one. */
    Expectations change(Expectation expected, State from, State to) {
        return is(expected, from) ? with(expected, to) : this;
    }

    Expectations merge(Expectations other) {
        Map<Expectation, Mark> all = new HashMap<>(marks);
        other.marks.forEach((expected, mark) -> all.merge(expected, mark, BinaryOperator.maxBy(Mark.ORDER)));
        Expectations merged = new Expectations(all);
        merged.all(Backup.class)
                .filter(backup ->
                        merged.last(backup.location(), backup.writer()).equals(Optional.of(backup)))
                .flatMap(merged::obsoleteBefore)
                .forEach(all::remove);
        return new Expectations(all);
    }

    /**
     * Returns the backups before the last one that need no memory. An acknowledgement covers all earlier backups too, since a member that was
     * down still takes one of those for the last. A backup that has returned stays, since another member may still have it as missing.
     */
    private Stream<Backup> obsoleteBefore(Backup last) {
        List<Backup> ofPlace = all(Backup.class)
                .filter(each -> each.isOf(last.location(), last.writer()))
                .toList();
        long accepted = ofPlace.stream()
                .filter(each -> is(each, State.ACCEPTED))
                .mapToLong(Backup::order)
                .max()
                .orElse(Long.MIN_VALUE);
        List<Backup> needed = ofPlace.stream()
                .filter(each -> each.order() >= accepted && !new Mark(State.PRESENT, 0).equals(marks.get(each)))
                .sorted(Comparator.comparing((Backup each) -> is(each, State.PRESENT))
                        .thenComparing(BY_ORDER.reversed()))
                .limit(MAX_EARLIER)
                .toList();
        return ofPlace.stream().filter(each -> !each.equals(last) && !needed.contains(each));
    }

    byte[] encode() {
        return JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .objects("expected", all(Expectation.class).toList(), this::write));
    }

    private void write(JsonWriter json, Expectation expected) {
        Mark mark = marks.getOrDefault(expected, new Mark(State.PRESENT, 0));
        expected.write(json);
        json.field("state", mark.state().name().toLowerCase(Locale.ROOT)).field("revision", mark.revision());
    }

    /** @throws IOException if the document is malformed, or of a later version */
    static Expectations decode(byte[] document) throws IOException {
        try {
            JsonObject json = JsonReader.object(document, Integer.MAX_VALUE);
            if (json.longValue("format_version") != FORMAT_VERSION) {
                throw new IOException("A later version has written the document");
            }
            Map<Expectation, Mark> marks = new HashMap<>();
            for (JsonObject each : json.objects("expected")) {
                State state = State.valueOf(each.string("state").toUpperCase(Locale.ROOT));
                marks.put(Expectation.read(each), new Mark(state, each.longValue("revision")));
            }
            return new Expectations(marks);
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw new IOException("The document is damaged", e);
        }
    }
}
