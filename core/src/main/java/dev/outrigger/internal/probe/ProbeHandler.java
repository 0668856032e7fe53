package dev.outrigger.internal.probe;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Method;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a probe from the encoded responses, at once or when its verdict changes. */
record ProbeHandler(Probe probe, ProbeResponseCache responseCache, LongPolls longPolls) implements Handler {

    private static final Pattern WAIT =
            Pattern.compile("(?:^|[,;\\s])wait\\s*=\\s*\"?(\\d{1,9})\"?\\s*(?:$|[,;])", Pattern.CASE_INSENSITIVE);

    /** Longer headers are ignored, because the event loop searches them. */
    private static final int MAX_PREFER_LENGTH = 256;

    static final long MAX_WAIT_SECONDS = 60;

    @Override
    public Response handle(Request request) {
        Optional<Duration> wait = requestedWait(request);
        // A long poll is answered from a later report, which may have an exception.
        DetailLevel detailLevel = DetailLevel.of(
                request, wait.isPresent() || responseCache.latest().hasExceptionText());
        ProbeQuery query = ProbeQuery.of(request, detailLevel, probe.listsShards());
        ProbeResponses responses = responseCache.latestForProbe(detailLevel);
        // OPTIONS asks for the methods of the path, not for its verdict. A verdict over selected checks has no ETag.
        boolean mayWait = wait.isPresent() && request.method() != Method.OPTIONS;
        if (mayWait && query.checks().isAll() && matchesETag(request, probe.etag(responses))) {
            return longPolls.add(probe, query, responses, wait.get());
        }
        return probe.respond(responseCache.renewed(responses, probe, query), query);
    }

    private static boolean matchesETag(Request request, VerdictETag tag) {
        return request.headers("If-None-Match").stream().anyMatch(tag::matches);
    }

    /** Reads {@code Prefer: wait=N} (RFC 7240). Returns the wait, at most 60 seconds; empty if there is none, or it is 0. */
    private static Optional<Duration> requestedWait(Request request) {
        Optional<String> first = request.header("Prefer");
        if (first.isEmpty()) {
            return Optional.empty();
        }
        String preferences = String.join(",", request.headers("Prefer"));
        Matcher wait = WAIT.matcher(preferences);
        if (preferences.length() > MAX_PREFER_LENGTH || !wait.find()) {
            return Optional.empty();
        }
        long seconds = Math.min(MAX_WAIT_SECONDS, Long.parseLong(wait.group(1)));
        return seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds));
    }
}
