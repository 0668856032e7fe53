package dev.outrigger.internal.admin;

import static dev.outrigger.internal.runtime.LogText.onOneLine;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.TimeText;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves {@code GET /admin/evidence}, for authorised readers: the stored {@link Evidence} of this process and earlier ones, newest first. As
 * JSON, or as text for a client that prefers {@code text/plain}.
 *
 * <pre>
 *   {"evidence":[{"at":"…","started_at":"…","causes":["liveness"],"heap":{…},"checks":[…],"transitions":[…],
 *     "omitted_threads":0,"threads":[…]}],"warnings":[]}
 * </pre>
 */
final class EvidenceRoute {

    private static final int MIB_SHIFT = 20;

    private EvidenceRoute() {}

    private record Stored(List<Evidence> evidence, List<String> warnings) {}

    static Route of(EvidenceFiles files) {
        return Route.get("/admin/evidence")
                .summary("Shows the threads and checks that were stored when this node last failed")
                .describedBy(EvidenceRoute::operation)
                .handledBy(request -> respond(request, read(files, request.canSeeExceptions())));
    }

    private static Stored read(EvidenceFiles files, boolean withExceptions) {
        Stored stored = new Stored(new ArrayList<>(), new ArrayList<>());
        try {
            for (Path file : files.list()) {
                if (EvidenceFiles.isFile(file)) {
                    add(stored, file, withExceptions);
                }
            }
        } catch (IOException e) {
            stored.warnings.add(IoCause.of(e).explain("Cannot list the directory of the run file"));
        }
        return stored;
    }

    private static void add(Stored stored, Path file, boolean withExceptions) {
        String failure = "Cannot read " + file.getFileName();
        String unknown = failure + ": it is damaged, or from a newer version. Open it in an editor, or delete it.";
        try {
            EvidenceFormat.read(BoundedInput.read(file, EvidenceFormat.MAX_BYTES), withExceptions)
                    .ifPresentOrElse(stored.evidence::add, () -> stored.warnings.add(unknown));
        } catch (NoSuchFileException e) {
            // A newer incident has just taken its place.
        } catch (BoundedInput.TooLargeException e) {
            stored.warnings.add(unknown);
        } catch (IOException e) {
            stored.warnings.add(IoCause.of(e).explain(failure));
        }
    }

    private static Response respond(Request request, Stored stored) {
        CompleteResponse response = ThreadsRoute.prefersText(request.headers("Accept"))
                ? Response.text(200, text(stored))
                : Response.json(
                        200,
                        JsonWriter.object(json -> json.objects(
                                        "evidence", stored.evidence, (fields, evidence) -> evidence.write(fields))
                                .strings("warnings", stored.warnings)));
        return response.withHeader("Vary", "Accept");
    }

    private static String text(Stored stored) {
        StringBuilder text = new StringBuilder();
        stored.warnings.forEach(warning -> line(text, warning));
        if (stored.evidence.isEmpty()) {
            line(text, "No evidence. The node stores some when it fails liveness or finds a deadlock.");
        }
        for (int i = 0; i < stored.evidence.size(); i++) {
            text.append(text.isEmpty() ? "" : "\n");
            write(text, "Evidence " + (i + 1) + " of " + stored.evidence.size(), stored.evidence.get(i));
        }
        return text.toString();
    }

    private static void write(StringBuilder text, String title, Evidence evidence) {
        line(text, title + ": " + String.join(" and ", evidence.causes()) + " at " + TimeText.of(evidence.at()));
        line(text, "The process had started at " + TimeText.of(evidence.startedAt()));
        Evidence.Heap heap = evidence.heap();
        line(text, "Heap: " + (heap.used() >> MIB_SHIFT) + " of " + (heap.max() >> MIB_SHIFT) + " MiB used");
        for (Evidence.Check check : evidence.health().checks()) {
            String message = check.message().map(": "::concat).orElse("");
            line(text.append('\n'), "Check " + check.name() + " was " + check.status() + message);
            check.stack().forEach(call -> line(text, "    at " + call));
        }
        text.append('\n').append(ThreadsRoute.text(evidence.threads()));
        if (evidence.omittedThreads() > 0) {
            line(text.append('\n'), "There was no room for " + evidence.omittedThreads() + " more threads");
        }
        line(text.append('\n'), "Last transitions:");
        for (Evidence.Change change : evidence.health().transitions()) {
            String what = change.subject() + " " + change.from() + " -> " + change.to();
            String reason = change.reason().map(": "::concat).orElse("");
            line(text, "    " + TimeText.of(change.time()) + " " + what + reason);
        }
    }

    private static void line(StringBuilder text, String line) {
        text.append(onOneLine(line)).append('\n');
    }

    private static Operation operation() {
        String description = "The stored evidence, newest first.";
        JsonSchema body = JsonSchema.object()
                .field("evidence", JsonSchema.listOf(evidenceSchema()))
                .field("warnings", JsonSchema.listOf(JsonSchema.string()), "Names each file that cannot be read.")
                .named("StoredEvidence");
        return Operation.of("diagnostics")
                .details("A node with a run file stores evidence whenever it begins to fail liveness or finds a"
                        + " deadlock. Failures less than an hour apart are one incident. Of the last "
                        + EvidenceFiles.INCIDENTS + " incidents, the node keeps the latest failure of the first"
                        + " process and of the last.")
                .responses(200, description, Response.JSON, body)
                .responses(200, description, Response.TEXT, JsonSchema.string());
    }

    private static JsonSchema evidenceSchema() {
        JsonSchema heap = JsonSchema.object()
                .field("used_bytes", JsonSchema.integer(), "Includes garbage.")
                .field("committed_bytes", JsonSchema.integer())
                .field("max_bytes", JsonSchema.integer());
        JsonSchema check = JsonSchema.object()
                .field("name", JsonSchema.string())
                .field("status", JsonSchema.string(), "The status as in the probes, such as hung.")
                .field("message", JsonSchema.string().nullable(), "Null if the check has reported none.")
                .field("stack", JsonSchema.listOf(JsonSchema.string()), "The stack of a hung call or an exception.");
        JsonSchema transition = JsonSchema.object()
                .field("time", JsonSchema.time())
                .field("subject", JsonSchema.string(), "What has changed, such as health or check:NAME.")
                .field("from", JsonSchema.string(), "The state before the change.")
                .field("to", JsonSchema.string(), "The state after the change.")
                .field("reason", JsonSchema.string().nullable(), "Null if there is none to report.");
        return JsonSchema.object()
                .field("at", JsonSchema.time(), "When the evidence was taken.")
                .field("started_at", JsonSchema.time(), "When the sidecar of that process had started.")
                .field("causes", JsonSchema.listOf(JsonSchema.enumOf(Evidence.LIVENESS, Evidence.DEADLOCK)))
                .field("heap", heap)
                .field("checks", JsonSchema.listOf(check), "The checks that failed or were degraded.")
                .field("transitions", JsonSchema.listOf(transition), "The last changes of health, oldest first.")
                .field("omitted_threads", JsonSchema.integer(), "For how many threads the file had no room.")
                .field(
                        "threads",
                        JsonSchema.listOf(ThreadsRoute.THREAD),
                        "First the deadlocked threads, then the owners of locks that others wait for, those others,"
                                + " and the running ones. A stack that was cut ends with three dots, and a repeated one"
                                + " only names the first thread that has it. Empty if a security manager forbids"
                                + " reading threads.")
                .named("Evidence");
    }
}
