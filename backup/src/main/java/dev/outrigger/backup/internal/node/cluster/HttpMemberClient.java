package dev.outrigger.backup.internal.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.backup.internal.job.queue.TaskConflictException;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.backup.internal.node.http.JobJson;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.internal.operation.create.MemberFailedException;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;

/** Calls the members that the host's placement lists: this member directly, the others by HTTP. */
final class HttpMemberClient implements MemberClient {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final int ACCEPTED = 202;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int MAX_ASKED_AT_ONCE = 32;
    private static final Progress UNKNOWN =
            new Failed("It has lost the record of its job. Check that its state directory survives a restart, and"
                    + " repeat the request.");

    private static final Progress CANCELED =
            new Failed("Its job was canceled on that member. Repeat the request if that was not intended.");

    private static final String SAME_VERSION = "Check that all members run the same version, and repeat the request.";

    private final ShardPlacement placement;
    private final ClusterContext cluster;
    private final TaskQueue queue;
    private final ShardBackupHandler shardHandler;

    /** The prefix of this node's admin API. All members have the same prefix. */
    private volatile String adminPrefix = "/api/v1";

    HttpMemberClient(ClusterContext cluster, TaskQueue queue, ShardBackupHandler shardHandler) {
        this.cluster = cluster;
        this.placement = cluster.placement();
        this.queue = queue;
        this.shardHandler = shardHandler;
    }

    void adminPrefix(String prefix) {
        adminPrefix = prefix;
    }

    @Override
    public List<TableName> tables() throws IOException {
        return callHost(placement::tables);
    }

    @Override
    public Set<Integer> shards(TableName table) throws IOException {
        return Set.copyOf(callHost(() -> placement.shards(table)));
    }

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        try {
            return callHost(() -> placement.leader(table, shard));
        } catch (IOException e) {
            LOG.debug("The leader of shard {} of {} is unknown", shard, table, e);
            return Optional.empty();
        }
    }

    @Override
    public String submit(NodeAddress member, ShardBackupRequest request) throws IOException, MemberFailedException {
        if (member.equals(placement.self())) {
            return submitLocally(member, request);
        }
        PeerClient.Response response;
        try {
            response = send(member, ShardBackupRoutes.SHARDS, request.encode());
        } catch (PeerException.OtherVersion e) {
            throw refused(member, String.valueOf(e.getMessage()));
        }
        if (response.status() == ACCEPTED) {
            return field(response.json(), "job_id");
        }
        if (response.status() == NOT_FOUND) {
            throw refused(
                    member,
                    "Its sidecar has no route for backups (status 404)."
                            + " Check its address, and that all members have backups installed with the same admin prefix.");
        }
        if (isFinal(response.status())) {
            throw refused(member, response.error());
        }
        throw new PeerException(response.error());
    }

    /** Tells whether a repeated request would get the same response. */
    private static boolean isFinal(int status) {
        return (status >= 400 && status < 500) || status == 501;
    }

    private String submitLocally(NodeAddress self, ShardBackupRequest request)
            throws IOException, MemberFailedException {
        try {
            return shardHandler.submit(request).id().value();
        } catch (RejectedRequestException e) {
            throw refused(self, String.valueOf(e.getMessage()));
        } catch (TaskRefusedException e) {
            throw new PeerException(String.valueOf(e.getMessage()), e);
        } catch (TaskStoreException e) {
            throw new PeerException(IoCause.of(e).explain("It cannot record a job in its state directory"), e);
        }
    }

    private static MemberFailedException refused(NodeAddress member, String reason) {
        return new MemberFailedException(ShardAssignments.describe(member, reason));
    }

    @Override
    public Progress poll(NodeAddress member, ShardBackupRequest request, String job) throws IOException {
        if (member.equals(placement.self())) {
            Optional<Job> task = queue.find(new TaskId(job));
            if (task.isEmpty()) {
                return UNKNOWN;
            }
            return progress(JsonReader.object(JobJson.of(queue, task.get()), PeerClient.MAX_RESPONSE_BYTES), request);
        }
        PeerClient.Response response = send(member, "/jobs/" + job, new byte[0]);
        if (response.status() == NOT_FOUND) {
            return UNKNOWN;
        }
        if (response.status() != OK) {
            throw new PeerException(response.error());
        }
        return progress(response.json(), request);
    }

    private static Progress progress(JsonObject job, ShardBackupRequest request) throws IOException {
        boolean waits = job.optionalBoolean("waits_for_store").orElse(false);
        return switch (field(job, "state")) {
            case "completed" -> parseResult(job.optionalObject("result"), request);
            case "failed" ->
                new Failed(
                        job.optionalString("last_error").orElse("Its log has the reason."),
                        job.optionalString("store_fault").map(StoreFault::of).orElse(StoreFault.NONE));
            case "canceled" -> CANCELED;
            default ->
                job.optionalObject("progress")
                        .map(progress -> new Running(
                                progress.longValue("done_bytes"), progress.optionalLong("total_bytes"), waits))
                        .orElseGet(Running::new);
        };
    }

    private static Progress parseResult(Optional<JsonObject> result, ShardBackupRequest request) {
        try {
            return new Done(ShardBackupResult.parse(
                    result.orElseThrow(() -> new IllegalArgumentException("report: missing")), request));
        } catch (IllegalArgumentException e) {
            return new Failed("The result of its job cannot be used (" + e.getMessage() + "). " + SAME_VERSION);
        }
    }

    @Override
    public void cancel(NodeAddress member, String job) {
        try {
            if (member.equals(placement.self())) {
                queue.cancel(new TaskId(job));
            } else {
                send(member, "/jobs/" + job + "/cancel", "{}".getBytes(UTF_8));
            }
        } catch (TaskConflictException | UnknownTaskException e) {
            LOG.debug("Job {} has already ended", job, e);
        } catch (IOException | TaskStoreException e) {
            LOG.info(
                    "Member {} could not be asked to cancel job {}; the job stops when it is not renewed",
                    member,
                    job,
                    e);
        }
    }

    /** Asks the members at the same time, so that the timeouts of those that hang do not add up. */
    @Override
    public List<MemberEncryption> encryption(BackupRequest request) throws IOException, BackupConflictException {
        byte[] question = EncryptionQuery.question(request);
        List<Callable<Optional<MemberEncryption>>> calls = new ArrayList<>();
        NavigableMap<NodeAddress, String> untrusted = new ConcurrentSkipListMap<>();
        new TreeMap<>(callHost(placement::members)).forEach((member, url) -> {
            if (!member.equals(placement.self())) {
                calls.add(() -> ask(member, url, question, untrusted));
            }
        });
        List<Optional<MemberEncryption>> answers = new ParallelCalls("lookup", MAX_ASKED_AT_ONCE).runIo(calls);
        if (!untrusted.isEmpty()) {
            throw new BackupConflictException(untrusted.firstEntry().getValue());
        }
        return answers.stream().flatMap(Optional::stream).toList();
    }

    private Optional<MemberEncryption> ask(
            NodeAddress member, URI url, byte[] question, Map<NodeAddress, String> untrusted) {
        try {
            PeerClient.Response response = cluster.send(url, adminPrefix + ShardBackupRoutes.SHARDS, question);
            return Optional.of(EncryptionQuery.read(member, response));
        } catch (PeerException.OtherVersion e) {
            untrusted.put(member, ShardAssignments.describe(member, String.valueOf(e.getMessage())));
            return Optional.empty();
        } catch (IOException | RuntimeException e) { // The host's supplier of the token may fail.
            LOG.debug("Member {} did not tell whether it has recipients", member, e);
            return Optional.empty();
        }
    }

    /** The coordinator's own source makes room when it takes the cut. */
    @Override
    public boolean prepareCut(NodeAddress member) {
        return answers(member, ShardBackupRoutes.PREPARE_CUT, "{}".getBytes(UTF_8));
    }

    /** Tells whether the sidecar of a member answers. A proxy in front of a stopped one answers with a status of 500 or above. */
    boolean answers(NodeAddress member) {
        return answers(member, "/jobs?limit=1", new byte[0]);
    }

    private boolean answers(NodeAddress member, String path, byte[] body) {
        try {
            return member.equals(placement.self()) || send(member, path, body).status() < 500;
        } catch (PeerException.OtherVersion e) {
            return true; // It is alive, and a request for shards reports its version.
        } catch (IOException | RuntimeException e) { // The host's supplier of the token may fail.
            LOG.debug("Member {} did not respond", member, e);
            return false;
        }
    }

    /** Sends a request to a path below the prefix of the admin API. */
    private PeerClient.Response send(NodeAddress member, String path, byte[] body) throws IOException {
        Map<NodeAddress, URI> members = callHost(placement::members);
        URI url = members.get(member);
        if (url == null) {
            throw new PeerException("The host does not know the address of its sidecar."
                    + " Check that it is still a member of the cluster, and that ShardPlacement.members() names it.");
        }
        try {
            return cluster.send(url, adminPrefix + path, body);
        } catch (IOException e) {
            throw PeerException.unreachable(url, e);
        }
    }

    @Override
    public Duration memberTimeout() {
        return cluster.peers().memberTimeout();
    }

    @Override
    public Duration leaderDeadline() {
        return cluster.peers().leaderDeadline();
    }

    @Override
    public Instant now() {
        return cluster.clock().instant();
    }

    @Override
    public void pause() throws InterruptedException {
        pause(cluster.pollInterval());
    }

    @Override
    public void pause(Duration limit) throws InterruptedException {
        Thread.sleep(Math.min(limit.toMillis(), cluster.pollInterval().toMillis()));
    }

    private static String field(JsonObject json, String name) throws IOException {
        try {
            return json.string(name);
        } catch (JsonFormatException e) {
            throw new PeerException("Its answer lacks the field " + name + ". " + PeerException.CHECK_ADDRESS, e);
        }
    }

    /** Calls the host. A failure is reported as an I/O error, after which the caller retries. */
    static <T> T callHost(Callable<T> call) throws IOException {
        try {
            return requireNonNull(call.call(), "what the placement returns");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (Exception e) {
            throw ExplainedException.ofPlacement(e);
        }
    }
}
