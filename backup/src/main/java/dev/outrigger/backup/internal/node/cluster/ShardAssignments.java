package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.node.cluster.MemberClient.Failed;
import dev.outrigger.backup.internal.operation.create.MemberFailedException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Tracks which member writes or tests which shard of a table, and how long each other shard has been unassigned. Used by one thread. */
final class ShardAssignments {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Ends a backup whose members fail again and again. */
    static final int MAX_FAILURES = 3;

    /** This many piece groups take less than half of the maximum size of a job's result. */
    private static final int MAX_RUNS_PER_REQUEST = 8_000;

    /** A longer name would push the cause out of an error that is cut. */
    private static final int MAX_NAME_CHARS = 120;

    /** Leaves room for the sentences that the coordinator puts before it, so that the error of the job needs no further cut. */
    private static final int MAX_REASON_CHARS = 700;

    static final String SILENT =
            "Its sidecar has not answered in time. Check that the member is running and can be reached.";

    private static final String OTHER_FILES =
            "The files that it has written are missing or different when the coordinator looks for them."
                    + " Check that the location is the same storage on all members: one shared directory, or the"
                    + " same s3-endpoint.";

    private static final Duration NOT_LED_RETRY_DELAY = Duration.ofSeconds(1);

    /** A member stops after half the member timeout without a renewal. Six renewals in each timeout leave room for lost requests. */
    static final int RENEWALS_PER_TIMEOUT = 6;

    /** Well below the interval of renewals. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofMillis(500);

    /** Tables are written one after the other, so a small one must not cost a whole interval of polls. The pauses grow by half. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

    private final MemberClient members;
    private final TableName table;

    /** The unassigned shards, with the time since when they are. */
    private final Map<Integer, Instant> unassigned = new TreeMap<>();

    private final List<Assignment> assignments = new ArrayList<>();
    private final Set<Integer> everAssigned = new HashSet<>();
    private final Map<Integer, Integer> failures = new HashMap<>();

    /** When each shard may be assigned again after its member turned out not to be the leader. The placement needs time to change. */
    private final Map<Integer, Instant> retryAt = new HashMap<>();

    /** When the coordinator or a member was last seen to wait for the store. That does not count as time without a leader. */
    private Instant waitedAt = Instant.MIN;

    /** Why a shard would have to be assigned a second time. */
    private Optional<String> setback = Optional.empty();

    ShardAssignments(MemberClient members, TableName table, Set<Integer> shards) {
        this.members = members;
        this.table = table;
        Instant now = members.now();
        shards.forEach(shard -> unassigned.put(shard, now));
    }

    /** Shards that are assigned to a member. */
    private static final class Assignment {

        private final NodeAddress member;
        private final ShardBackupRequest request;

        /** Since when these shards had no leader, in case this member does not lead them either. */
        private final Instant unassignedSince;

        private Optional<String> jobId = Optional.empty();
        private String whySilent = SILENT;
        private boolean isSilent;
        private Instant lastResponseAt;
        private Instant lastRenewedAt;
        private MemberClient.Running progress = new MemberClient.Running();

        private Assignment(NodeAddress member, ShardBackupRequest request, Instant unassignedSince, Instant now) {
            this.member = member;
            this.request = request;
            this.unassignedSince = unassignedSince;
            this.lastResponseAt = now;
            this.lastRenewedAt = now;
        }
    }

    /**
     * An assignment that has ended.
     *
     * @param result the written shards; empty if the assignment failed
     * @param reason the error to report if the assignment has failed, or if its result is not accepted
     * @param storeFailure the failure of the store, if that has ended the assignment
     * @param unassignedSince since when these shards had no leader
     */
    private record EndedAssignment(
            ShardBackupRequest request,
            Optional<ShardBackupResult> result,
            String reason,
            Optional<StoreException> storeFailure,
            Instant unassignedSince) {}

    private boolean isDone() {
        return unassigned.isEmpty() && assignments.isEmpty();
    }

    /** Returns the progress of all running assignments together. The total is unknown until each shard is assigned and listed. */
    private MemberClient.Running progress() {
        long done = 0;
        long total = 0;
        boolean isKnown = unassigned.isEmpty();
        for (Assignment assignment : assignments) {
            done += assignment.progress.doneBytes();
            total += assignment.progress.totalBytes().orElse(0);
            isKnown &= assignment.progress.totalBytes().isPresent();
        }
        return new MemberClient.Running(
                done,
                isKnown ? OptionalLong.of(total) : OptionalLong.empty(),
                waitingMember().isPresent());
    }

    private Optional<NodeAddress> waitingMember() {
        return assignments.stream()
                .filter(assignment -> assignment.progress.waits())
                .map(assignment -> assignment.member)
                .findFirst();
    }

    private Optional<NodeAddress> silentMember() {
        return assignments.stream()
                .filter(assignment -> assignment.isSilent)
                .map(assignment -> assignment.member)
                .findFirst();
    }

    private void requireLeaderInTime() throws MemberFailedException {
        Instant latest = members.now().minus(members.leaderDeadline());
        for (Map.Entry<Integer, Instant> entry : unassigned.entrySet()) {
            if (entry.getValue().isBefore(latest) && waitedAt.isBefore(latest)) {
                throw new MemberFailedException(
                        "Shard " + entry.getKey() + " of table " + table + " has had no leader for "
                                + members.leaderDeadline().toSeconds()
                                + " s. Check that the members which keep it are running and agree on a leader."
                                + " Then repeat the request.");
            }
        }
    }

    /** What the shards are assigned for. */
    interface Work {

        /** Returns how many piece groups a shard can have; 0 for a full backup. */
        int maxRuns();

        /**
         * Creates one request.
         *
         * @param again whether a member may have written one of the shards before
         */
        ShardBackupRequest request(List<Integer> shards, boolean again) throws IOException;

        /** Receives the result of a request. Returns false if it cannot be used, so that the shards are assigned again. */
        boolean accept(ShardBackupRequest request, ShardBackupResult result) throws IOException, MemberFailedException;

        /** Receives a member that has not answered the last request to it; empty if all have. */
        default void awaits(Optional<NodeAddress> member) {}

        /** Receives the progress of the requests that run. */
        default void progress(MemberClient.Running running) {}
    }

    /**
     * Assigns the shards to their leaders until all are done. Leaves no request running.
     *
     * @throws MemberFailedException if a member rejects shards or fails too often, or a shard had no leader for too long
     * @throws StoreException if the store refuses a member, or fails it too often: the job then ends or waits as on a single node
     */
    void run(Work work, JobControl control) throws IOException, InterruptedException, MemberFailedException {
        run(work, control, () -> false);
    }

    /**
     * Assigns each shard only once, and otherwise works like {@link #run(Work, JobControl)}.
     *
     * @return why a shard was not written; empty if all were
     */
    Optional<String> runOnce(Work work, JobControl control)
            throws IOException, InterruptedException, MemberFailedException {
        run(work, control, () -> setback.isPresent());
        return setback;
    }

    private void run(Work work, JobControl control, BooleanSupplier givesUp)
            throws IOException, InterruptedException, MemberFailedException {
        Retries.Condition renewal = control.retries().onlyWhile(KEEP_ALIVE_INTERVAL, this::keepAlive);
        try (renewal) {
            for (Duration pause = FIRST_PAUSE; !isDone(); pause = longer(pause)) {
                control.throwIfStopped();
                for (EndedAssignment ended : poll()) {
                    if (ended.result().isEmpty()) {
                        control.log(Sentences.join("Shards of table " + table + " have failed", ended.reason()));
                        fail(ended);
                    } else if (work.accept(ended.request(), ended.result().get())) {
                        complete(ended, ended.result().get());
                    } else {
                        fail(ended);
                    }
                }
                if (givesUp.getAsBoolean()) {
                    return;
                }
                assign(work);
                work.progress(progress());
                work.awaits(silentMember());
                waitingMember()
                        .ifPresentOrElse(
                                member -> control.waiting("The store of backups is unavailable or slow for member "
                                        + member.value() + ". The log of that member has any errors."),
                                control::resumed);
                if (!isDone()) {
                    members.pause(pause);
                }
            }
        } finally {
            control.resumed();
            assignments.forEach(
                    assignment -> assignment.jobId.ifPresent(job -> members.cancel(assignment.member, job)));
        }
    }

    private Duration longer(Duration pause) {
        return pause.compareTo(members.memberTimeout()) < 0 ? pause.plus(pause.dividedBy(2)) : pause;
    }

    /**
     * Renews the assignments while a request of the coordinator waits for the store. Meanwhile the thread of the job is blocked in that request, even
     * if another thread sends it.
     */
    private boolean keepAlive() {
        waitedAt = members.now();
        for (Assignment assignment : assignments) {
            try {
                if (isRenewalDue(assignment)) {
                    renew(assignment);
                }
            } catch (MemberFailedException e) {
                return false; // The next attempt meets the refusal too.
            }
        }
        return true;
    }

    private boolean isRenewalDue(Assignment assignment) {
        Duration interval = members.memberTimeout().dividedBy(RENEWALS_PER_TIMEOUT);
        return assignment.jobId.isEmpty()
                || !assignment.lastRenewedAt.plus(interval).isAfter(members.now());
    }

    /** Assigns all shards that can be assigned now to their leaders. */
    private void assign(Work work) throws IOException, MemberFailedException {
        Map<NodeAddress, List<Integer>> assignable = new LinkedHashMap<>();
        Instant now = members.now();
        for (int shard : unassigned.keySet()) {
            if (!retryAt.getOrDefault(shard, Instant.MIN).isAfter(now)) {
                members.leader(table, shard)
                        .ifPresent(leader -> assignable
                                .computeIfAbsent(leader, any -> new ArrayList<>())
                                .add(shard));
            }
        }
        requireLeaderInTime();
        for (Map.Entry<NodeAddress, List<Integer>> entry : assignable.entrySet()) {
            List<Integer> shards = entry.getValue();
            int most = shardsPerRequest(work.maxRuns());
            for (int from = 0; from < shards.size(); from += most) {
                List<Integer> batch = shards.subList(from, Math.min(shards.size(), from + most));
                assign(entry.getKey(), work.request(batch, batch.stream().anyMatch(everAssigned::contains)));
            }
        }
    }

    /** The result of a request names the piece groups of each shard, and must fit into the record of a job. */
    static int shardsPerRequest(int maxRuns) {
        return maxRuns == 0
                ? ShardBackupRequest.MAX_SHARDS
                : Math.max(1, Math.min(ShardBackupRequest.MAX_SHARDS / 4, MAX_RUNS_PER_REQUEST / maxRuns));
    }

    private void assign(NodeAddress member, ShardBackupRequest request) throws MemberFailedException {
        List<Integer> shards = request.shards();
        Instant since =
                shards.stream().map(unassigned::get).min(Instant::compareTo).orElseThrow();
        Assignment assignment = new Assignment(member, request, since, members.now());
        shards.forEach(unassigned::remove);
        everAssigned.addAll(shards);
        assignments.add(assignment);
        renew(assignment);
    }

    /** Sends or renews the request of an assignment. */
    private void renew(Assignment assignment) throws MemberFailedException {
        try {
            assignment.jobId = Optional.of(members.submit(assignment.member, assignment.request));
            assignment.isSilent = false;
            assignment.lastResponseAt = members.now();
            assignment.lastRenewedAt = assignment.lastResponseAt;
        } catch (IOException e) {
            assignment.isSilent = true;
            assignment.whySilent = whySilent(e);
            LOG.debug(
                    "Member {} did not accept shards {} of {}",
                    assignment.member,
                    assignment.request.shards(),
                    table,
                    e);
        }
    }

    /** Polls all assignments, and returns the ended ones. */
    private List<EndedAssignment> poll() throws MemberFailedException {
        List<EndedAssignment> ended = new ArrayList<>();
        for (Assignment assignment : List.copyOf(assignments)) {
            Optional<EndedAssignment> end = poll(assignment);
            if (end.isPresent()) {
                assignments.remove(assignment);
                ended.add(end.get());
            }
        }
        return ended;
    }

    private Optional<EndedAssignment> poll(Assignment assignment) throws MemberFailedException {
        if (isRenewalDue(assignment)) {
            renew(assignment);
        }
        if (assignment.jobId.isPresent()) {
            try {
                MemberClient.Progress progress =
                        members.poll(assignment.member, assignment.request, assignment.jobId.get());
                assignment.isSilent = false;
                assignment.lastResponseAt = members.now();
                if (assignment.progress.waits()) {
                    waitedAt = assignment.lastResponseAt;
                }
                return checkEnded(assignment, progress);
            } catch (IOException e) {
                assignment.isSilent = true;
                assignment.whySilent = whySilent(e);
                LOG.debug("Member {} did not respond", assignment.member, e);
            }
        }
        return isTimedOut(assignment)
                ? Optional.of(newEnded(assignment, Optional.empty(), new Failed(assignment.whySilent)))
                : Optional.empty();
    }

    private static String whySilent(IOException failure) {
        return failure instanceof PeerException ? String.valueOf(failure.getMessage()) : SILENT;
    }

    /**
     * Tells whether a member counts as dead. If another member leads its shards, a short timeout is enough, because nothing that it still
     * writes can do harm.
     */
    private boolean isTimedOut(Assignment assignment) {
        Duration timeout = hasOtherLeader(assignment)
                ? members.memberTimeout().dividedBy(RENEWALS_PER_TIMEOUT)
                : members.memberTimeout();
        return !assignment.lastResponseAt.plus(timeout).isAfter(members.now());
    }

    private boolean hasOtherLeader(Assignment assignment) {
        return assignment.request.shards().stream()
                .allMatch(shard -> members.leader(table, shard)
                        .filter(leader -> !leader.equals(assignment.member))
                        .isPresent());
    }

    private static Optional<EndedAssignment> checkEnded(Assignment assignment, MemberClient.Progress progress) {
        if (progress instanceof MemberClient.Done done) {
            return Optional.of(newEnded(assignment, Optional.of(done.result()), new Failed(OTHER_FILES)));
        }
        if (progress instanceof MemberClient.Running running) {
            assignment.progress = running;
        }
        return progress instanceof Failed failed
                ? Optional.of(newEnded(assignment, Optional.empty(), failed))
                : Optional.empty();
    }

    private static EndedAssignment newEnded(Assignment assignment, Optional<ShardBackupResult> result, Failed failure) {
        return new EndedAssignment(
                assignment.request,
                result,
                describe(assignment.member, failure.reason()),
                failure.storeFailure(assignment.member),
                assignment.unassignedSince);
    }

    /** Returns the failure of a member as its coordinator reports it. */
    static String describe(NodeAddress member, String reason) {
        return Sentences.join(
                "Member " + Excerpt.of(member.value(), MAX_NAME_CHARS) + " could not do its part",
                Excerpt.of(reason, MAX_REASON_CHARS));
    }

    /** Marks the written shards as done. The shards that the member does not lead become unassigned. */
    private void complete(EndedAssignment ended, ShardBackupResult result) {
        Instant later = members.now().plus(NOT_LED_RETRY_DELAY);
        for (int shard : result.notLed()) {
            unassigned.put(shard, ended.unassignedSince());
            retryAt.put(shard, later);
            setback = Optional.of("Shard " + shard + " is not in the snapshot of the member that should lead it."
                    + " Repeat the request when the members agree on its leader.");
        }
    }

    /** Makes the shards of a failed assignment unassigned, unless one has failed too often. */
    private void fail(EndedAssignment ended) throws MemberFailedException, StoreException {
        setback = Optional.of(ended.reason());
        boolean isRefused =
                ended.storeFailure().filter(StoreException::isPermanent).isPresent();
        for (int shard : ended.request().shards()) {
            if (isRefused || failures.merge(shard, 1, Integer::sum) >= MAX_FAILURES) {
                if (ended.storeFailure().isPresent()) {
                    throw ended.storeFailure().get();
                }
                throw new MemberFailedException(ended.reason());
            }
            unassigned.put(shard, members.now());
        }
    }
}
