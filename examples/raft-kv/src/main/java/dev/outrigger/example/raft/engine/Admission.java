package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.engine.Handshake.Answer;
import dev.outrigger.example.raft.engine.NodeClaim.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides from the answers of the other nodes whether this node opens its replicas, waits, or refuses to start.
 *
 * <p>A voter that has lost its data could elect a leader that lacks acknowledged writes. So a node without data founds a cluster only if
 * <em>all</em> founders have none: any that does not answer may have the only copy. Raft does not tell clusters with the same names apart.
 * So a node with data first waits for another member of its own cluster.
 *
 * <p>One thread decides; any thread may ask for the claim.
 */
final class Admission {

    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    private final MemberAddress self;
    private final NodeIdentity identity;
    private final List<String> others;
    private final ClusterId knownUids;
    private volatile boolean admitted;
    private List<Answer> lastAnswers = List.of();
    private String lastReason = "";

    /**
     * @param others the names of the other members, or of the other founders
     * @param storedUids the uids of the members that the data directory has stored, which count until it records a cluster id
     */
    Admission(MemberAddress self, NodeIdentity identity, List<String> others, List<Long> storedUids) {
        this.self = requireNonNull(self, "self");
        this.identity = requireNonNull(identity, "identity");
        this.others = List.copyOf(others);
        this.knownUids = new ClusterId(
                Stream.concat(Stream.of(identity.uid()), storedUids.stream()).toList());
    }

    NodeIdentity identity() {
        return identity;
    }

    NodeClaim claim() {
        Optional<ClusterId> recorded = identity.cluster();
        State closed = recorded.isPresent() || identity.hadData() ? State.WAITING : State.BLANK;
        return new NodeClaim(admitted ? State.OPEN : closed, recorded.orElse(knownUids), recorded.isPresent());
    }

    /**
     * Returns whether the node may open its replicas. If not, the caller asks the other nodes again.
     *
     * @param answers those of the nodes that have answered
     * @throws IOException if the node must start in another way, or its identity cannot be written
     */
    boolean admits(List<Answer> answers) throws IOException {
        if (claim().state() != State.BLANK) {
            admitted = admitsMember(answers);
        } else {
            admitted = identity.isFounder() ? admitsFounder(answers) : admitsJoiner(answers);
        }
        lastAnswers = answers;
        return admitted;
    }

    private boolean admitsMember(List<Answer> answers) throws IOException {
        NodeClaim own = claim();
        List<Answer> foreign = members(answers)
                .filter(answer -> answer.claim().filter(own::contradicts).isPresent())
                .toList();
        long agreeing = members(answers).count() - foreign.size();
        if (foreign.stream().anyMatch(answer -> answer.state() == State.OPEN)
                || 2 * foreign.size() > others.size() + 1) {
            throw new IOException(mismatch(foreign.get(0)) + ". Start " + self.id()
                    + " with its own directory, or with an empty one and --join.");
        }
        if (others.isEmpty() || (agreeing > 0 && agreeing >= foreign.size())) {
            return true;
        }
        return waitFor("another member of its cluster: one of " + others
                + (foreign.isEmpty() ? "" : ". " + mismatch(foreign.get(0))));
    }

    private String mismatch(Answer other) {
        return "The data of " + self.id() + " belongs to cluster " + claim().cluster() + ", but " + other.node()
                + " belongs to cluster " + other.claim().orElseThrow().cluster();
    }

    private boolean admitsFounder(List<Answer> answers) throws IOException {
        Optional<ClusterId> founded = recordedIds(members(answers))
                .filter(id -> id.uids().contains(identity.uid()))
                .findFirst();
        if (founded.isPresent()) {
            identity.recordCluster(founded.get()); // this node was slow, and has never voted
            return admitsMember(answers);
        }
        Optional<Answer> member = members(answers).findFirst();
        if (member.isPresent()) {
            throw new IOException(
                    self.id() + " has no data, but " + member.get().node()
                            + " belongs to a cluster already. Start it with --node " + self.id()
                            + " --join. It then copies the data of the other members.");
        }
        List<String> silent = others.stream()
                .filter(name ->
                        answers.stream().noneMatch(answer -> answer.node().equals(name)))
                .toList();
        if (!silent.isEmpty()) {
            return waitFor(silent + ": it has no data, and a new cluster needs all its nodes, with one --cluster-name."
                    + " If the cluster is not new, start it with --join");
        }
        // The answers come one after another. Only equal ones twice show that all nodes were blank at one moment.
        if (!answers.equals(lastAnswers)) {
            return false;
        }
        Stream<NodeClaim> claims =
                Stream.concat(Stream.of(claim()), answers.stream().flatMap(a -> a.claim().stream()));
        identity.recordCluster(new ClusterId(
                claims.flatMap(claim -> claim.cluster().uids().stream()).toList()));
        return true;
    }

    private boolean admitsJoiner(List<Answer> answers) throws IOException {
        List<Answer> open =
                answers.stream().filter(answer -> answer.state() == State.OPEN).toList();
        if (open.isEmpty()) {
            return waitFor("a running cluster to join: a majority of its members has to start with their data");
        }
        for (Answer answer : open) {
            requireSameAddress(answer);
        }
        Optional<ClusterId> cluster = recordedIds(open.stream()).findFirst();
        if (cluster.isPresent()) {
            identity.recordCluster(cluster.get());
        }
        return true;
    }

    /** Raft keeps the first address of each name, also after the member has left. */
    private void requireSameAddress(Answer answer) throws IOException {
        Optional<String> before = answer.endpointOfCaller().filter(endpoint -> !self.isAt(endpoint));
        if (before.isPresent()) {
            throw new IOException(self.movedFrom(before.get()));
        }
    }

    private boolean waitFor(String reason) {
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            LOG.info("{} waits for {}", self.id(), reason);
        }
        return false;
    }

    private static Stream<Answer> members(List<Answer> answers) {
        return answers.stream().filter(answer -> answer.state() != State.BLANK);
    }

    private static Stream<ClusterId> recordedIds(Stream<Answer> answers) {
        return answers.flatMap(answer -> answer.claim().stream())
                .filter(NodeClaim::recorded)
                .map(NodeClaim::cluster);
    }
}
