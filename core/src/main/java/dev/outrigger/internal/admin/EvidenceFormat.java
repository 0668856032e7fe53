package dev.outrigger.internal.admin;

import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.DetailSanitizer;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.Transition;
import dev.outrigger.internal.runtime.Permitted;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Gathers {@link Evidence} into the content of a file, and reads it again.
 *
 * <pre>
 *   {"version":1,"at":"…",…,"checks":[…],"transitions":[…],"threads":[…],"redacted":{"checks":[…],"transitions":[…]}}
 * </pre>
 *
 * <p>{@code redacted} has what a reader gets who may not see the text of exceptions.
 */
final class EvidenceFormat {

    static final int VERSION = 1;
    static final int MAX_BYTES = 1 << 20;

    /** Is tried even if the heap looks full, since garbage counts as used. */
    static final int MIN_BYTES = 64 * 1024;

    /** The file takes at most this fraction of the free heap, because its strings and buffers take several times its size. */
    private static final int FREE_HEAP_DIVISOR = 16;

    /** So much of a heap does not count as free, since collectors keep a part for themselves. */
    private static final int HEAP_RESERVE_BYTES = 16 << 20;

    /** Each of the four lists of checks and transitions takes at most this fraction of the file. */
    private static final int LIST_DIVISOR = 8;

    /** More than the fields outside the lists need. */
    private static final int FIXED_BYTES = 1024;

    private EvidenceFormat() {}

    /** Returns how large a file may be with such a heap. */
    static int bytesFor(Evidence.Heap heap) {
        long free = heap.max() - heap.used() - HEAP_RESERVE_BYTES;
        return (int) Math.max(MIN_BYTES, Math.min(MAX_BYTES, free / FREE_HEAP_DIVISOR));
    }

    /** Reads the threads, which pauses the process for moments. Takes no lock that a stalled monitor holds. */
    static byte[] gather(HealthReport report, HealthMonitor monitor, List<String> causes, Instant now, int maxBytes) {
        Evidence.Heap heap = Evidence.Heap.now();
        Evidence.Health full = health(report, monitor.transitions(), maxBytes / LIST_DIVISOR);
        Evidence.Health redacted = health(report.redacted(), monitor.redactedTransitions(), maxBytes / LIST_DIVISOR);
        int taken = FIXED_BYTES + JsonWriter.object(full::write).length + JsonWriter.object(redacted::write).length;
        SuspectThreads.Result threads =
                Permitted.get(() -> SuspectThreads.read(maxBytes - taken)).orElse(SuspectThreads.Result.NONE);
        Evidence evidence = new Evidence(
                now, report.time().minus(report.uptime()), causes, heap, full, threads.snapshot(), threads.omitted());
        return JsonWriter.object(json -> {
            evidence.write(json.field("version", VERSION));
            json.object("redacted", redacted::write);
        });
    }

    /** Returns nothing if the content is damaged, or has another version. */
    static Optional<Evidence> read(byte[] content, boolean withExceptions) {
        try {
            JsonObject json = JsonReader.object(content, MAX_BYTES);
            return json.longValue("version") == VERSION
                    ? Optional.of(Evidence.read(json, withExceptions ? json : json.object("redacted")))
                    : Optional.empty();
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Evidence.Health health(HealthReport report, List<Transition> transitions, int listBytes) {
        Stream<Evidence.Check> checks = report.checks().stream()
                .filter(CheckReport::degrades)
                .sorted(Comparator.comparing(CheckReport::failsLiveness).reversed())
                .map(EvidenceFormat::check);
        List<Transition> newestFirst = new ArrayList<>(transitions);
        Collections.reverse(newestFirst);
        List<Evidence.Change> changes =
                fitting(newestFirst.stream().map(EvidenceFormat::change), Evidence.Change::write, listBytes);
        Collections.reverse(changes);
        return new Evidence.Health(fitting(checks, Evidence.Check::write, listBytes), changes);
    }

    private static Evidence.Check check(CheckReport check) {
        return new Evidence.Check(
                check.name(),
                check.status().label(),
                check.last().flatMap(last -> last.result().message()).map(DetailSanitizer::truncate),
                SuspectThreads.innermost(check.stack(), SuspectThreads.OTHER_FRAMES));
    }

    private static Evidence.Change change(Transition change) {
        Optional<String> reason = Optional.of(DetailSanitizer.truncate(change.reason()));
        return new Evidence.Change(
                change.time(), change.subject(), change.from(), change.to(), reason.filter(text -> !text.isEmpty()));
    }

    /** Returns the values for which there is room, if the earlier ones are served first. */
    private static <T> List<T> fitting(Stream<T> values, BiConsumer<JsonWriter, T> writer, int maxBytes) {
        List<T> kept = new ArrayList<>();
        int bytesLeft = maxBytes;
        for (T value : values.toList()) {
            int bytes = JsonWriter.object(json -> writer.accept(json, value)).length + ",".length();
            if (bytes <= bytesLeft) {
                kept.add(value);
                bytesLeft -= bytes;
            }
        }
        return kept;
    }
}
