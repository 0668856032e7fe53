package dev.outrigger.backup.internal.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.TaskCodec;
import dev.outrigger.backup.internal.job.queue.TaskEvent;
import dev.outrigger.backup.internal.job.queue.TaskListener;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.http.EventFeed;
import dev.outrigger.http.EventSink;
import dev.outrigger.http.ServerSentEvent;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The events of one job. {@code state} and {@code end} contain the document of the job, {@code progress} its progress,
 * {@code log} a time and a line.
 *
 * @param lastEventId the last event that the client has received
 */
record JobEventStream(TaskQueue queue, TaskId id, OptionalLong lastEventId) implements EventFeed {

    /** The largest backlog that is sent at once. The transport limits how many bytes wait for a client. */
    private static final int MAX_BACKLOG_BYTES = 32 * 1024;

    /** A larger result is omitted from the events; the client can read it from the job. In characters. */
    private static final int MAX_RESULT_CHARS = 8 * 1024;

    @Override
    public AutoCloseable open(EventSink sink) {
        try {
            return queue.watch(id, limitBacklog(queue.eventsAfter(id, lastEventId)), new Subscriber(sink));
        } catch (UnknownTaskException e) {
            throw JobRoutes.UNKNOWN.asException();
        }
    }

    /** Returns the event to continue after; empty if the client has missed too many, and gets the current state. */
    private OptionalLong limitBacklog(List<TaskEvent> missed) {
        int bytes = missed.stream()
                .mapToInt(event -> toServerEvent(event).encode().length)
                .sum();
        return bytes <= MAX_BACKLOG_BYTES ? lastEventId : OptionalLong.empty();
    }

    /** Forwards the events to one client. */
    private record Subscriber(EventSink sink) implements TaskListener {

        @Override
        public boolean onEvent(TaskEvent event) {
            return sink.send(toServerEvent(event));
        }

        @Override
        public void onEnd() {
            sink.end();
        }
    }

    private static ServerSentEvent toServerEvent(TaskEvent event) {
        return ServerSentEvent.of(event.id(), event.kind().label(), new String(JsonWriter.object(data(event)), UTF_8));
    }

    private static JsonWriter.Part data(TaskEvent event) {
        return switch (event.kind()) {
            case STATE, END -> json -> JobJson.write(json, event.task(), event.isStalled(), shortResult(event));
            case PROGRESS -> TaskCodec.progressFields(event.task().progress());
            case LOG -> json -> json.field("time", event.time()).field("line", event.line());
        };
    }

    private static Optional<String> shortResult(TaskEvent event) {
        return event.task().result().json().filter(text -> text.length() <= MAX_RESULT_CHARS);
    }
}
