package dev.outrigger.internal.admin;

import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;

/**
 * What a process knew about itself when it failed. Immutable. Its JSON is the same in a file and in the response of
 * {@link EvidenceRoute}, whose schema describes the fields.
 *
 * @param startedAt when the sidecar of that process started
 * @param causes {@link #LIVENESS}, {@link #DEADLOCK} or both
 * @param omittedThreads how many more threads the process had
 */
record Evidence(
        Instant at,
        Instant startedAt,
        List<String> causes,
        Heap heap,
        Health health,
        ThreadSnapshot threads,
        long omittedThreads) {

    static final String LIVENESS = "liveness";
    static final String DEADLOCK = "deadlock";

    /** The size of the heap in bytes. What is used includes garbage. */
    record Heap(long used, long committed, long max) {

        /** Needs no management bean, and so no permission. */
        static Heap now() {
            Runtime runtime = Runtime.getRuntime();
            long committed = runtime.totalMemory();
            return new Heap(Math.max(0, committed - runtime.freeMemory()), committed, runtime.maxMemory());
        }
    }

    /** The part that can have the text of an exception. */
    record Health(List<Check> checks, List<Change> transitions) {

        static Health read(JsonObject json) {
            return new Health(
                    json.objects("checks").stream().map(Check::read).toList(),
                    json.objects("transitions").stream().map(Change::read).toList());
        }

        void write(JsonWriter json) {
            json.objects("checks", checks, Check::write).objects("transitions", transitions, Change::write);
        }
    }

    /** A check that failed or was degraded. */
    record Check(String name, String status, Optional<String> message, List<String> stack) {

        static Check read(JsonObject json) {
            return new Check(
                    json.string("name"), json.string("status"), json.optionalString("message"), texts(json, "stack"));
        }

        static void write(JsonWriter json, Check check) {
            json.field("name", check.name)
                    .field("status", check.status)
                    .field("message", check.message.orElse(null))
                    .strings("stack", check.stack);
        }
    }

    /** A transition, without its stack. */
    record Change(Instant time, String subject, String from, String to, Optional<String> reason) {

        static Change read(JsonObject json) {
            return new Change(
                    instant(json, "time"),
                    json.string("subject"),
                    json.string("from"),
                    json.string("to"),
                    json.optionalString("reason"));
        }

        static void write(JsonWriter json, Change change) {
            json.field("time", change.time)
                    .field("subject", change.subject)
                    .field("from", change.from)
                    .field("to", change.to)
                    .field("reason", change.reason.orElse(null));
        }
    }

    /**
     * @param health the object whose checks and transitions to take
     * @throws JsonFormatException if a field is missing or wrong
     * @throws java.time.DateTimeException if a time is wrong
     */
    static Evidence read(JsonObject json, JsonObject health) {
        JsonObject heap = json.object("heap");
        return new Evidence(
                instant(json, "at"),
                instant(json, "started_at"),
                texts(json, "causes"),
                new Heap(heap.longValue("used_bytes"), heap.longValue("committed_bytes"), heap.longValue("max_bytes")),
                Health.read(health),
                new ThreadSnapshot(
                        json.objects("threads").stream().map(Evidence::thread).toList()),
                json.longValue("omitted_threads"));
    }

    void write(JsonWriter json) {
        json.field("at", at)
                .field("started_at", startedAt)
                .strings("causes", causes)
                .object(
                        "heap",
                        bytes -> bytes.field("used_bytes", heap.used)
                                .field("committed_bytes", heap.committed)
                                .field("max_bytes", heap.max));
        health.write(json);
        json.field("omitted_threads", omittedThreads).objects("threads", threads.threads(), ThreadsRoute::write);
    }

    private static ThreadSnapshot.Entry thread(JsonObject json) {
        return new ThreadSnapshot.Entry(
                json.longValue("id"),
                json.string("name"),
                json.string("state"),
                json.optionalBoolean("daemon").orElse(false),
                json.optionalBoolean("deadlocked").orElse(false),
                json.optionalString("lock"),
                json.optionalLong("lock_owner"),
                texts(json, "stack"));
    }

    private static List<String> texts(JsonObject json, String name) {
        return json.optionalStrings(name).orElse(List.of());
    }

    private static Instant instant(JsonObject json, String name) {
        // Unlike Instant.parse, this refuses a year that cannot be written again.
        return OffsetDateTime.parse(json.string(name)).toInstant();
    }
}
