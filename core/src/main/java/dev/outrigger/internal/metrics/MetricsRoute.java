package dev.outrigger.internal.metrics;

import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.health.FailureWarmUp;
import dev.outrigger.internal.http.LaneHandOffHandler;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.metrics.MetricsFeature;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.EventLoopScheduler.Timer;
import dev.outrigger.ops.LaneExecutor;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /metrics}: the metrics of all sources, in the format that the scraper prefers.
 *
 * <p>Scrapes that arrive during a collection share its result, and hold no thread while they wait. What the host has not returned
 * shortly before the scraper's timeout is left out. A small exposition is sent
 * with its length, a large one piece by piece as the scraper reads it. HEAD calls no source.
 */
public final class MetricsRoute implements LaneHandOffHandler {

    private static final Log LOG = Log.of("outrigger.metrics");

    private static final Problem TOO_SLOW = Problem.busy(
            "The metrics could not be written within the scrape's timeout. Raise scrape_timeout in Prometheus, or"
                    + " check whether the node is overloaded.",
            1);
    private static final Problem LANE_FULL =
            Problem.busy("Too many scrapes run at once. Try again, or scrape less often.", 1);

    private final SharedCollector collector;
    private final EventLoopScheduler timer;
    private final Set<MetricsFeature> features;
    private final MemoryWarning memory = new MemoryWarning();
    private final ScrapeMemoryLimit openExpositions = new ScrapeMemoryLimit(memory);
    private volatile @Nullable AcceptedFormat latestFormat;

    /** Whether the latest scrape has timed out. */
    private volatile boolean late;

    private MetricsRoute(SharedCollector collector, EventLoopScheduler timer, Set<MetricsFeature> features) {
        this.collector = collector;
        this.timer = timer;
        this.features = features;
    }

    /**
     * Returns the route.
     *
     * @param collector called at the first scrape
     * @param scrapeLane runs each collection, and writes the first piece of each response; if it rejects a task, the response
     *     is 503
     * @param timer watches collections, and sends the 503 to a scrape that has timed out
     * @param nanoTime the clock of the timer
     * @throws dev.outrigger.ops.UnsupportedLibraryException if a feature needs a library that is missing
     */
    public static Route of(
            Supplier<MetricsCollector> collector,
            LaneExecutor scrapeLane,
            EventLoopScheduler timer,
            LongSupplier nanoTime,
            Set<MetricsFeature> features) {
        Set<MetricsFeature> enabled = Set.copyOf(features);
        AcceptedFormat.requireWriters(enabled);
        return Route.get("/metrics")
                .lane(Lane.SCRAPE)
                .summary("Metrics for Prometheus, as text or OpenMetrics")
                .describedBy(() -> enabled.contains(MetricsFeature.PROTOBUF) ? operationWithProtobuf() : operation())
                .handledBy(new LazyHandler(() -> {
                    FailureWarmUp.initialize(List.of(
                            HostCallNode.class,
                            CollectionRun.class,
                            ExpositionFormat.class,
                            MetricsSnapshot.class,
                            NameFilter.class,
                            ScrapeRequest.class,
                            SharedCollector.class,
                            SourceRun.class));
                    return new MetricsRoute(
                            new SharedCollector(collector.get(), scrapeLane, timer, nanoTime), timer, enabled);
                }));
    }

    @Override
    public Response handle(Request request) {
        AcceptedFormat accepted = AcceptedFormat.of(request, latestFormat, features);
        latestFormat = accepted;
        ScrapeRequest scrape = ScrapeRequest.of(request, accepted);
        if (request.method() == Method.HEAD) {
            return scrape.head();
        }
        if (!scrape.filter().names().isEmpty()) {
            request.notes().periodic(); // The status page asks for a few metrics every five seconds.
        }
        CompletableFuture<Response> response = new CompletableFuture<>();
        CompletableFuture<MetricsSnapshot> collection = new CompletableFuture<>();
        Timer deadline = timer.schedule(() -> timeOut(response), scrape.timeToRespond());
        Runnable cancel = () -> {
            deadline.cancel();
            response.cancel(false);
            collection.cancel(false);
        };
        try {
            // Registered before the collection starts. If it had ended already, the event loop would write the metrics.
            collection.whenComplete((collected, failure) -> {
                complete(response, scrape, collected, failure);
                deadline.cancel();
            });
            collector.collect(scrape.filter(), scrape.timeToCollect(), collection);
            return Response.async(response, cancel);
        } catch (RejectedExecutionException | OutOfMemoryError e) { // The process may have no thread left.
            cancel.run();
            throw e instanceof OutOfMemoryError lack ? memory.report(lack) : LANE_FULL.asException();
        }
    }

    /** Responds with 503. The wait for the host has ended by now. */
    private void timeOut(CompletableFuture<Response> response) {
        if (response.completeExceptionally(TOO_SLOW.asException()) && !late) {
            late = true;
            LOG.warn(
                    "The metrics could not be written in time, so /metrics answers 503. Raise scrape_timeout, or look"
                            + " for pauses of the JVM, a lack of heap, CPU or threads, and routes that block the threads outrigger-scrape-N.");
        }
    }

    /** Writes the metrics, unless the scrape has timed out or the scraper has disconnected. */
    private void complete(
            CompletableFuture<Response> response,
            ScrapeRequest scrape,
            @Nullable MetricsSnapshot collected,
            @Nullable Throwable failure) {
        if (failure instanceof OutOfMemoryError lack) {
            response.completeExceptionally(memory.report(lack));
        }
        if (response.isDone()) {
            return;
        }
        if (collected == null) {
            response.completeExceptionally(failure == null ? new IllegalStateException("nothing collected") : failure);
            return;
        }
        try {
            Response rendered = scrape.render(collected, openExpositions);
            if (response.complete(rendered)) {
                late = false;
            } else if (rendered instanceof StreamResponse unwanted) {
                unwanted.body().close();
            }
        } catch (OutOfMemoryError e) {
            response.completeExceptionally(memory.report(e));
        } catch (Throwable e) { // Nobody else sees what is thrown here.
            response.completeExceptionally(e);
        }
    }

    private static Operation operation() {
        return Operation.of("metrics")
                .query("name[]", JsonSchema.listOf(JsonSchema.string()), "Returns only these metrics.")
                .header(ScrapeRequest.TIMEOUT_HEADER, JsonSchema.number(), "The timeout of the scrape in seconds.")
                .responses(200, "The metrics, in the format that Accept prefers.", "text/plain", JsonSchema.string())
                .responses(
                        200,
                        "The metrics, in the format that Accept prefers.",
                        "application/openmetrics-text",
                        JsonSchema.string())
                .error(503, "The metrics could not be written in time, or there are too many scrapes.");
    }

    private static Operation operationWithProtobuf() {
        return operation()
                .responses(
                        200,
                        "The metrics, in the format that Accept prefers.",
                        AcceptedFormat.PROTOBUF,
                        JsonSchema.bytes());
    }
}
