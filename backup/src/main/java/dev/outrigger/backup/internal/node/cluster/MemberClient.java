package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.internal.operation.create.MemberFailedException;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The members of a cluster, as the coordinator of a backup sees and asks them. Safe for use by many threads. */
public interface MemberClient {

    /**
     * Lists the tables of the cluster, in any order.
     *
     * @throws IOException if they are not known now
     */
    List<TableName> tables() throws IOException;

    /**
     * Returns the ids of a table's shards; none where there is no such table.
     *
     * @throws IOException if they are not known now
     */
    Set<Integer> shards(TableName table) throws IOException;

    /** Returns the member that leads a shard; empty while that is not known. */
    Optional<NodeAddress> leader(TableName table, int shard);

    /**
     * Requests shards from a member, or renews a request that the member has. Must be called at least every sixth of the {@linkplain
     * #memberTimeout() member timeout}, because a member stops work that is not renewed.
     *
     * @return the id of the member's job
     * @throws MemberFailedException if the member rejects the request, and would reject it again
     * @throws IOException if the member did not respond or is busy; it may have accepted the request
     */
    String submit(NodeAddress member, ShardBackupRequest request) throws IOException, MemberFailedException;

    /**
     * Returns the progress of a member.
     *
     * @param job the id of the member's job
     * @throws IOException if the member did not respond
     */
    Progress poll(NodeAddress member, ShardBackupRequest request, String job) throws IOException;

    /**
     * Asks all other members whether they encrypt, and returns the answers of those that give one.
     *
     * @throws IOException if the members are not known now
     * @throws BackupConflictException if a member has another version of the protocol, since it may encrypt
     */
    List<MemberEncryption> encryption(BackupRequest request) throws IOException, BackupConflictException;

    /**
     * Lets a member remove what earlier cuts have left, since its disk may have room for only one.
     *
     * @return whether the member has answered. The default asks nobody
     */
    default boolean prepareCut(NodeAddress member) {
        return true;
    }

    /** Cancels a job, if its member can be reached. */
    void cancel(NodeAddress member, String job);

    /** Returns how long a member may be unreachable before it counts as dead. */
    Duration memberTimeout();

    /** Returns how long a shard may be without a leader before its table fails. */
    Duration leaderDeadline();

    /** Returns the current time, for deadlines. */
    Instant now();

    /**
     * Waits for the next poll.
     *
     * @throws InterruptedException if the thread was interrupted
     */
    void pause() throws InterruptedException;

    /** Waits for the next poll, if possible for no longer than a limit. */
    default void pause(Duration limit) throws InterruptedException {
        pause();
    }

    /** The progress of a request. */
    sealed interface Progress {}

    /**
     * The job is pending or running.
     *
     * @param doneBytes before compression
     * @param totalBytes empty until the files are listed
     * @param waits whether the member waits for the store
     */
    record Running(long doneBytes, OptionalLong totalBytes, boolean waits) implements Progress {

        /** Creates the progress of a job that has reported none. */
        public Running() {
            this(0, OptionalLong.empty(), false);
        }
    }

    /** The job has completed. */
    record Done(ShardBackupResult result) implements Progress {}

    /** The job has failed, or the member does not know it any more. */
    record Failed(String reason, StoreFault storeFault) implements Progress {

        /** Creates a failure that has nothing to do with the store. */
        public Failed(String reason) {
            this(reason, StoreFault.NONE);
        }

        /** Returns the failure of the member's store as one of the coordinator; empty if the job has failed for another reason. */
        Optional<StoreException> storeFailure(NodeAddress member) {
            String text = Sentences.join("Member " + member.value() + " cannot use the store", reason);
            return switch (storeFault) {
                case NONE -> Optional.empty();
                case UNAVAILABLE -> Optional.of(new StoreException(StoreException.Kind.WAIT, text));
                case LOCAL -> Optional.of(StoreException.outsideStore(new Diagnosis(text, ""), "", null));
                case REFUSED -> Optional.of(new StoreException(StoreException.Kind.REFUSED, text));
            };
        }
    }
}
