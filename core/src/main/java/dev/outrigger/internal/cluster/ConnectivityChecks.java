package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.internal.health.CheckOutcome;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.FailureCode;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.InformationalCheck;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks whether this node can reach its dependencies, for which the host has registered probes, and the sidecars of
 * its peers. The health monitor runs each check in the background on its own, so a check that hangs delays no other.
 *
 * <p>Safe for use by any thread except an event loop.
 */
public final class ConnectivityChecks {

    /** The number of peers is limited because each unreachable peer blocks a thread until its timeout. */
    static final int MAX_PEERS = 100;

    private static final CheckOptions PEER_OPTIONS = CheckOptions.readiness()
            .scope(CheckScope.CLUSTER)
            .nonCritical()
            .interval(ConnectivityProbe.INTERVAL)
            .timeout(ConnectivityProbe.INTERVAL)
            .interruptAtTimeout();

    private final List<ConnectivityProbe> probes;
    private final PeerCredentials credentials;
    private final HealthMonitor monitor;

    /** By the name of the probe. */
    private final Map<String, InformationalCheck> backgroundChecks = new LinkedHashMap<>();

    /** By address. Guarded by this. */
    private final Map<String, Peer> peers = new TreeMap<>();

    private ConnectivityChecks(List<ConnectivityProbe> probes, PeerCredentials credentials, HealthMonitor monitor) {
        this.probes = List.copyOf(probes);
        this.credentials = credentials;
        this.monitor = monitor;
    }

    private record Peer(String address, URI opsUrl, PeerSummaryCheck summary, InformationalCheck check) {}

    /**
     * Registers a required probe as a readiness check of the node. Does nothing for other probes.
     *
     * @throws IllegalArgumentException if a check with the same name exists
     */
    public static void registerIfRequired(ConnectivityProbe probe, HealthMonitorBuilder health) {
        if (probe.required()) {
            health.check(probe.name(), probe.options(), probe.check());
        }
    }

    /**
     * Starts the checks of all probes that are not required. The monitor must have been started.
     *
     * @param credentials authenticate this node to its peers
     * @param monitor runs the checks of the required probes already
     */
    public static ConnectivityChecks start(
            List<ConnectivityProbe> probes, PeerCredentials credentials, HealthMonitor monitor) {
        ConnectivityChecks connectivity = new ConnectivityChecks(probes, credentials, monitor);
        connectivity.startOptionalChecks();
        return connectivity;
    }

    private void startOptionalChecks() {
        for (ConnectivityProbe probe : probes) {
            if (!probe.required()) {
                backgroundChecks.put(
                        probe.name(),
                        monitor.startBackgroundCheck(
                                probe.name(), probe.options(), probe.check(), monitor.hostCalls()));
            }
        }
    }

    /** Returns the status of each dependency in the order of registration, then of each peer, sorted by address. */
    public List<ConnectivityReport> reports() {
        List<ConnectivityReport> reports = new ArrayList<>();
        for (ConnectivityProbe probe : probes) {
            reportOf(probe)
                    .ifPresent(check -> reports.add(
                            new ConnectivityReport(probe.name(), probe.kind(), probe.url(), probe.required(), check)));
        }
        for (Peer peer : currentPeers()) {
            Optional<String> url = Optional.of(peer.opsUrl().toString());
            reports.add(new ConnectivityReport(
                    peer.address(),
                    ConnectivityReport.PEER,
                    url,
                    false,
                    peer.check().report()));
        }
        return reports;
    }

    /** Returns what is known about each peer, by address. */
    Map<String, PeerHealth> peers() {
        Map<String, PeerHealth> healths = new HashMap<>();
        for (Peer peer : currentPeers()) {
            CheckReport report = peer.check().report();
            PeerHealth health = peer.summary().latest();
            // A pause of this node makes no check fail, but what the peer said before is old.
            boolean old = report.age().compareTo(PEER_OPTIONS.staleAfter()) > 0;
            if (report.status().isFailing()) {
                health = health.silent(
                        hasTimedOut(report) ? PeerFault.TIMEOUT : peer.summary().lastFailure());
            } else if (old) {
                health = health.refusing(PeerFault.OLD_ANSWER);
            }
            healths.put(peer.address(), health);
        }
        return healths;
    }

    static boolean hasTimedOut(CheckReport report) {
        return report.last().flatMap(CheckOutcome::code).equals(Optional.of(FailureCode.TIMEOUT));
    }

    private Optional<CheckReport> reportOf(ConnectivityProbe probe) {
        InformationalCheck check = backgroundChecks.get(probe.name());
        return check == null
                ? monitor.report().at(Duration.ofNanos(monitor.uptimeNanos())).check(probe.name())
                : Optional.of(check.report());
    }

    private synchronized List<Peer> currentPeers() {
        return List.copyOf(peers.values());
    }

    /** Updates the peers: the first 100 members that have an ops URL. */
    public synchronized void updatePeers(ClusterState state) {
        Map<String, URI> current = peersIn(state);
        peers.entrySet().removeIf(entry -> {
            boolean gone = !entry.getValue().opsUrl().equals(current.get(entry.getKey()));
            if (gone) {
                entry.getValue().check().close();
            }
            return gone;
        });
        current.forEach((address, url) -> peers.computeIfAbsent(address, name -> newPeer(name, url)));
    }

    private static Map<String, URI> peersIn(ClusterState state) {
        Map<String, URI> urls = new TreeMap<>();
        for (Member member : state.others()) {
            boolean peer = member.status() != MemberStatus.REMOVED
                    && !member.address().equals(state.self().address());
            if (peer && urls.size() < MAX_PEERS) {
                member.opsUrl().ifPresent(url -> urls.put(member.address().value(), url));
            }
        }
        return urls;
    }

    private Peer newPeer(String name, URI url) {
        PeerSummaryCheck check = new PeerSummaryCheck(new PeerCheckClient(url, credentials.tls()), credentials);
        return new Peer(name, url, check, monitor.startBackgroundCheck(name, PEER_OPTIONS, check));
    }
}
