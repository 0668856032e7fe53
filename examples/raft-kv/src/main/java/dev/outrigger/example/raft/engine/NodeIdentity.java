package dev.outrigger.example.raft.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The identity of the node of a data directory: a unique number, how the node became a member, and the {@link ClusterId} if it is known.
 * Stored in a file with one line, such as {@code 42 FOUNDER 17-42-93}. One thread at a time changes it; any thread may read.
 */
final class NodeIdentity {

    private final Path file;
    private final boolean hadData;
    private volatile long uid;
    private volatile MembershipStatus status = MembershipStatus.FOUNDING;
    private volatile Optional<ClusterId> cluster = Optional.empty();
    private volatile boolean isNew;

    private NodeIdentity(Path file, boolean hadData) {
        this.file = file;
        this.hadData = hadData;
    }

    /** How a node became a member, or that it is no member any more. */
    enum MembershipStatus {
        /** The node waits for the other founders, or creates its replicas. */
        FOUNDING,
        /** The node is one of the first members of the cluster. */
        FOUNDER,
        /** The node joined a running cluster. */
        JOINER,
        /** The node has left. */
        GONE
    }

    /**
     * Reads the identity, or creates a new one. A member that has lost its data is a new node too.
     *
     * @param joining whether a new node joins a running cluster
     * @param hasData whether the directory has a replica of the metadata
     * @throws IOException if the file cannot be read or written, or the node has left and does not join again
     */
    static NodeIdentity open(Path directory, boolean joining, boolean hasData) throws IOException {
        Files.createDirectories(directory);
        NodeIdentity identity = new NodeIdentity(directory.resolve("identity"), hasData);
        boolean exists = !Files.notExists(identity.file);
        if (exists) {
            identity.read();
        }
        boolean hasLeft = identity.status == MembershipStatus.GONE;
        if (hasLeft && !joining) {
            throw new IOException("This node has left the cluster, or has lost its data. Start it with --join.");
        }
        if (!exists || hasLeft || (!hasData && (joining || !identity.isFounding()))) {
            MembershipStatus founder = hasData ? MembershipStatus.FOUNDER : MembershipStatus.FOUNDING;
            identity.cluster = Optional.empty();
            identity.renew(joining ? MembershipStatus.JOINER : founder);
        }
        return identity;
    }

    long uid() {
        return uid;
    }

    /** Returns whether the identity was created by this process. */
    boolean isNew() {
        return isNew;
    }

    /** Returns whether the directory had data when the node started. */
    boolean hadData() {
        return hadData;
    }

    boolean isFounder() {
        return status == MembershipStatus.FOUNDER || isFounding();
    }

    boolean isFounding() {
        return status == MembershipStatus.FOUNDING;
    }

    Optional<ClusterId> cluster() {
        return cluster;
    }

    void recordCluster(ClusterId id) throws IOException {
        cluster = Optional.of(id);
        write();
    }

    /** Records that all replicas exist. From now on a missing one is a lost one. */
    void markFounded() throws IOException {
        status = MembershipStatus.FOUNDER;
        write();
    }

    /** Creates a new identity for a node that joins its cluster again. */
    void reset() throws IOException {
        renew(MembershipStatus.JOINER);
    }

    /** Records that the node has left. */
    void markLeft() throws IOException {
        status = MembershipStatus.GONE;
        write();
    }

    private void renew(MembershipStatus way) throws IOException {
        uid = new SecureRandom().nextLong() >>> 1;
        status = way;
        isNew = true;
        write();
    }

    private void read() throws IOException {
        String[] words = Files.readString(file, US_ASCII).strip().split(" ", -1);
        try {
            uid = Long.parseLong(words[0]);
            status = MembershipStatus.valueOf(words[1]);
            cluster = words.length > 2 ? Optional.of(ClusterId.parse(words[2])) : Optional.empty();
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(
                    "The file " + file
                            + " is malformed. If the other members are running, move this node's directory away"
                            + " and start it with --join.",
                    e);
        }
    }

    private void write() throws IOException {
        Path next = file.resolveSibling("identity.new");
        Files.writeString(next, uid + " " + status + cluster.map(id -> " " + id).orElse("") + "\n", US_ASCII);
        Directories.force(next);
        Files.move(next, file, ATOMIC_MOVE);
        Directories.force(requireNonNull(file.getParent()));
    }
}
