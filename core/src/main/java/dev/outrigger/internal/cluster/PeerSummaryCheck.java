package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Asks the sidecar of a peer for its {@linkplain MemberSummary summary}, and notes it.
 *
 * <p>A peer that answers 401, 403 or 404 is reachable, but does not tell its health: it does not accept the credentials of
 * this node, or has no such route. It is then asked for {@code /ping}, and only each half minute for its summary, so that
 * its log is not full of refused requests.
 *
 * <p>Called by one thread at a time, read by any.
 */
final class PeerSummaryCheck implements HealthCheck {

    private static final Log LOG = Log.of("outrigger.cluster");
    private static final Pattern TOKEN = Pattern.compile("[!-~]+");
    private static final int PINGS_AFTER_REFUSAL = 14;

    private final PeerCheckClient connection;
    private final Optional<Supplier<SecretValue>> token;

    private volatile PeerHealth latest = new PeerHealth(true, Optional.empty(), Optional.of(PeerFault.NOT_ASKED));

    private volatile PeerFault lastFailure = PeerFault.TIMEOUT;

    /** Used by the check's thread only. */
    private Optional<String> etag = Optional.empty();

    /** Used by the check's thread only. */
    private int pings;

    PeerSummaryCheck(PeerCheckClient connection, PeerCredentials credentials) {
        this.connection = connection;
        this.token = credentials.token();
    }

    PeerHealth latest() {
        return latest;
    }

    /** Returns why the last call that failed did so. */
    PeerFault lastFailure() {
        return lastFailure;
    }

    @Override
    public HealthResult check() {
        try {
            return pings > 0 ? ping() : askSummary();
        } catch (IOException e) {
            LOG.debug("A member does not answer.", e);
            // The monitor interrupts a call at its timeout.
            return failed(Thread.currentThread().isInterrupted() ? PeerFault.TIMEOUT : PeerFault.of(e));
        }
    }

    private HealthResult ping() throws IOException {
        int remaining = pings - 1;
        pings = 0; // A peer that does not answer may come back with another version.
        HealthResult result = verdict(connection.get("/ping", Map.of(), 0).status());
        pings = remaining;
        return result;
    }

    private HealthResult askSummary() throws IOException {
        Map<String, String> headers = new TreeMap<>();
        etag.ifPresent(known -> headers.put("If-None-Match", known));
        if (token.isPresent() && !addToken(headers, token.get())) {
            refused(PeerFault.NO_TOKEN);
            return ping();
        }
        PeerCheckClient.Answer answer = connection.get(MemberSummary.PATH, headers, MemberSummary.MAX_BYTES);
        switch (answer.status()) {
            case 200 -> readSummary(answer);
            case 304 -> latest = new PeerHealth(true, latest.summary(), Optional.empty());
            case 401, 403, 404 -> refused(PeerFault.ofStatus(answer.status()));
            default -> latest = latest.refusing(PeerFault.ofStatus(answer.status()));
        }
        return verdict(answer.status());
    }

    /** Adds the token if the host has one that is valid in a header. The log never contains the host's message. */
    private boolean addToken(Map<String, String> headers, Supplier<SecretValue> source) {
        String reason = "it is malformed";
        try {
            String value = source.get().reveal();
            if (TOKEN.matcher(value).matches()) {
                headers.put("Authorization", "Bearer " + value);
                return true;
            }
        } catch (RuntimeException e) {
            reason = "its supplier threw " + e.getClass().getName();
        }
        if (!latest.refusal().equals(Optional.of(PeerFault.NO_TOKEN))) {
            LOG.warn("There is no token for the other members: {}. {}", reason, PeerFault.NO_TOKEN.action());
        }
        return false;
    }

    private void readSummary(PeerCheckClient.Answer answer) {
        Optional<MemberSummary> summary = answer.body().flatMap(MemberSummary::ofJson);
        if (summary.isPresent()) {
            etag = answer.etag();
            latest = new PeerHealth(true, summary, Optional.empty());
        } else {
            refused(PeerFault.UNREADABLE);
        }
    }

    private void refused(PeerFault reason) {
        etag = Optional.empty();
        pings = PINGS_AFTER_REFUSAL;
        latest = latest.refusing(reason);
    }

    private HealthResult verdict(int status) {
        return switch (status) {
            case 200, 304, 401, 403, 404 -> HealthResult.healthy();
            default -> failed(PeerFault.ofStatus(status));
        };
    }

    private HealthResult failed(PeerFault fault) {
        lastFailure = fault;
        return HealthResult.unhealthy(fault.explainSilence());
    }
}
