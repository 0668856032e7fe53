package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.CheckOutcome;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * The status of one dependency or peer. Immutable.
 *
 * @param name the name of the probe, or the address of the peer
 * @param kind such as {@code dependency} or {@code peer}
 * @param required whether this node is not ready while the dependency is unreachable
 */
public record ConnectivityReport(String name, String kind, Optional<String> url, boolean required, CheckReport check) {

    static final String PEER = "peer";

    /** Returns whether this node can reach it. */
    public ConnectivityStatus status() {
        if (check.status() == CheckStatus.UNKNOWN) {
            return ConnectivityStatus.UNKNOWN;
        }
        return check.status().isPassing() ? ConnectivityStatus.ONLINE : ConnectivityStatus.OFFLINE;
    }

    /** Returns the duration of the last call; empty unless the status is online. */
    public Optional<Duration> latency() {
        return check.last().filter(last -> check.status().isPassing()).map(CheckOutcome::duration);
    }

    /** Returns the message of the last call, which is shown to authorised readers only. */
    public Optional<String> message() {
        if (kind.equals(PEER) && ConnectivityChecks.hasTimedOut(check)) {
            return Optional.of(PeerFault.TIMEOUT.explainSilence());
        }
        return check.last().flatMap(last -> last.result().message());
    }

    /** Returns this report without the text of an exception. */
    public ConnectivityReport redacted() {
        return new ConnectivityReport(name, kind, url, required, check.redacted());
    }
}
