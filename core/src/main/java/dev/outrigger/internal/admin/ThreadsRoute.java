package dev.outrigger.internal.admin;

import static dev.outrigger.internal.runtime.LogText.onOneLine;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.OptionalRoute;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves {@code GET /admin/threads}, for authorised readers: the threads of the process, deadlocked threads first. As JSON,
 * or as text like that of {@code jstack} for a client that prefers {@code text/plain}.
 *
 * <pre>
 *   {"deadlocked":[],"threads":[{"id":1,"name":"main","state":"waiting","daemon":false,"deadlocked":false,
 *     "lock":"java.lang.Object@1b2c","lock_owner":null,"stack":["…"]}]}
 * </pre>
 */
public final class ThreadsRoute {

    private static final String PLAIN = "text/plain";

    static final JsonSchema THREAD = JsonSchema.object()
            .field("id", JsonSchema.integer())
            .field("name", JsonSchema.string())
            .field(
                    "state",
                    JsonSchema.string(),
                    "The state of the Java thread in lower case, such as runnable or timed_waiting.")
            .field("daemon", JsonSchema.bool())
            .field("deadlocked", JsonSchema.bool())
            .field(
                    "lock",
                    JsonSchema.string().nullable(),
                    "The object that the thread waits for. Null if there is none.")
            .field(
                    "lock_owner",
                    JsonSchema.integer().nullable(),
                    "The id of the thread that owns this lock. Null if there is none.")
            .field("stack", JsonSchema.listOf(JsonSchema.string()), "The stack trace, with the innermost call first.")
            .named("Thread");

    private static final String DESCRIPTION = "The threads, deadlocks first.";

    private static final Operation OPERATION = Operation.of("diagnostics")
            .details("Taking the dump briefly stops the process. Virtual threads are not included.")
            .responses(
                    200,
                    DESCRIPTION,
                    Response.JSON,
                    JsonSchema.object()
                            .field(
                                    "deadlocked",
                                    JsonSchema.listOf(JsonSchema.integer()),
                                    "The ids of the threads that are in a deadlock.")
                            .field("threads", JsonSchema.listOf(THREAD))
                            .named("Threads"))
            .responses(200, DESCRIPTION, Response.TEXT, JsonSchema.string());

    private ThreadsRoute() {}

    public static Route of() {
        return of(ThreadSnapshot::take);
    }

    static Route of(Supplier<ThreadSnapshot> threads) {
        return OptionalRoute.ADMIN_THREADS
                .draft()
                .describedBy(OPERATION)
                .handledBy(request -> respond(request, threads.get()));
    }

    private static Response respond(Request request, ThreadSnapshot snapshot) {
        CompleteResponse response = prefersText(request.headers("Accept"))
                ? Response.text(200, text(snapshot))
                : Response.json(200, json(snapshot));
        return response.withHeader("Vary", "Accept");
    }

    static boolean prefersText(List<String> accept) {
        List<QualityValue> ranges = QualityValue.parse(String.join(",", accept));
        AcceptMatch text = AcceptMatch.of(ranges, PLAIN);
        AcceptMatch json = AcceptMatch.of(ranges, Response.JSON);
        return text.isExact() && text.isPreferredOver(json);
    }

    private static byte[] json(ThreadSnapshot snapshot) {
        return JsonWriter.object(json -> json.anyField("deadlocked", snapshot.deadlockedIds())
                .objects("threads", snapshot.threads(), ThreadsRoute::write));
    }

    static void write(JsonWriter fields, ThreadSnapshot.Entry thread) {
        fields.field("id", thread.id())
                .field("name", thread.name())
                .field("state", thread.state())
                .field("daemon", thread.daemon())
                .field("deadlocked", thread.deadlocked())
                .field("lock", thread.lock().orElse(null))
                .anyField(
                        "lock_owner",
                        thread.lockOwner().isPresent() ? thread.lockOwner().getAsLong() : null)
                .strings("stack", thread.stack());
    }

    static String text(ThreadSnapshot snapshot) {
        StringBuilder text = new StringBuilder()
                .append(snapshot.threads().size())
                .append(" threads, ")
                .append(snapshot.deadlockedIds().size())
                .append(" of them in a deadlock\n");
        snapshot.threads().forEach(thread -> write(text, thread));
        return text.toString();
    }

    private static void write(StringBuilder text, ThreadSnapshot.Entry thread) {
        text.append("\n\"").append(onOneLine(thread.name())).append("\" #").append(thread.id());
        text.append(thread.daemon() ? " daemon " : " ").append(thread.state());
        thread.lock().ifPresent(lock -> text.append(" on ").append(onOneLine(lock)));
        thread.lockOwner().ifPresent(owner -> text.append(" owned by #").append(owner));
        text.append(thread.deadlocked() ? " (deadlocked)\n" : "\n");
        thread.stack()
                .forEach(call -> text.append("    at ").append(onOneLine(call)).append('\n'));
    }
}
