package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.ShardPlacement;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The cluster that the node belongs to.
 *
 * @param peerClient sends requests to the other members
 * @param pollInterval the time between two requests for the state of another member
 * @param clock a monotonic clock for leases, deadlines and backoffs
 * @param hasRecipients whether this member encrypts its backups
 */
public record ClusterContext(
        ShardPlacement placement,
        PeerAccess peers,
        PeerClient peerClient,
        Duration pollInterval,
        InstantSource clock,
        boolean hasRecipients) {

    /**
     * Sends a request to another member, as {@link PeerClient#send} does.
     *
     * @throws PeerException.OtherVersion if the answer cannot be trusted
     */
    PeerClient.Response send(URI sidecar, String path, byte[] body) throws IOException {
        return MemberProtocol.trusted(peerClient.send(sidecar, path, body));
    }
}
