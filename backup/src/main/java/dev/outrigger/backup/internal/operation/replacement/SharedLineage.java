package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.PlanStore.StoredPlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Lets the members of a cluster, which have one set of data, agree on its {@link Lineage}. They merge theirs in the plan store. Each also
 * keeps its own copy, since that store may be in memory. Does nothing for a single node. Safe for use by many threads.
 */
public final class SharedLineage {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Members of all releases know that a name with this prefix is no plan. */
    private static final RestoreId NAME = new RestoreId(RestorePlan.NO_PLAN_PREFIX + "lineage");

    private static final int FORMAT_VERSION = 1;
    private static final int MAX_ATTEMPTS = 10;

    /** How long a route waits for the plan store of the host, which may hang. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final BackgroundCall<Boolean> following = new BackgroundCall<>(ReplacementSearch.THREAD, true);
    private final LineageTracker tracker;
    private final NewClusterQuery members;
    private final Optional<PlanStore> plans;
    private volatile boolean isDue;

    /** @param since when the cluster started with new data, unless it has been restored since */
    private record Shared(Optional<Instant> since, Lineage lineage) {

        byte[] encode() {
            return JsonWriter.object(json -> lineage.write(json.field("format_version", FORMAT_VERSION)
                    .field("since", since.map(Instant::toString).orElse(null))));
        }

        /** Returns empty for an entry that is damaged or of a later version. The copies of the members then replace it. */
        static Optional<Shared> decode(StoredPlan stored) {
            try {
                JsonObject json = JsonReader.object(stored.content(), Integer.MAX_VALUE);
                if (json.longValue("format_version") != FORMAT_VERSION) {
                    return Optional.empty();
                }
                return Optional.of(new Shared(json.optionalString("since").map(Instant::parse), Lineage.read(json)));
            } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
                return Optional.empty();
            }
        }
    }

    /** @param plans empty for a single node */
    public SharedLineage(LineageTracker tracker, NewClusterQuery members, Optional<PlanStore> plans) {
        this.tracker = tracker;
        this.members = members;
        this.plans = plans;
    }

    /** Returns which backups belong to the data of the node, or of its cluster. */
    public BackupOwnership ownership() {
        return isCluster() ? new ClusterOwnership(tracker, this) : tracker;
    }

    boolean isCluster() {
        return plans.isPresent();
    }

    /** Takes over what the other members know, and tells them what this one knows. Returns false if they or the plan store do not answer. */
    boolean exchange() throws IOException {
        return plans.isEmpty() || merge(plans.get(), askMembers());
    }

    /** Takes over what the plan store has, if that is of the same data. Writes nothing and asks no member. A failure leaves the lineage as it is. */
    void follow() {
        try {
            if (plans.isPresent()) {
                ofSameData(plans.get().read(NAME), since()).ifPresent(found -> tracker.merged(found.lineage()));
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The list of the members' backups cannot be read now", e);
        }
    }

    /** Works like {@link #follow}, but goes on with the present lineage if the plan store does not answer soon. */
    void followBriefly() {
        followWithin(PATIENCE);
    }

    /** Works like {@link #follow}. Returns false if the plan store neither answers nor fails within a time. */
    boolean followWithin(Duration patience) {
        if (plans.isEmpty()) {
            return true;
        }
        long deadline = System.nanoTime() + patience.toNanos();
        following.tryStart(() -> {
            follow();
            return true;
        });
        try {
            following.await(deadline);
        } catch (InterruptedIOException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return System.nanoTime() - deadline < 0;
    }

    /** Returns the call of {@link #followWithin}, which must be closed. */
    BackgroundCall<?> following() {
        return following;
    }

    private static Optional<Shared> ofSameData(Optional<StoredPlan> stored, Optional<Instant> since) {
        return stored.flatMap(Shared::decode).filter(found -> since.isEmpty() || since.equals(found.since()));
    }

    /** Works like {@link #exchange}, but asks the members only if the plan store does not show that they have the same data. */
    boolean share() throws IOException {
        isDue = false;
        return plans.isEmpty() || merge(plans.get(), false) || exchange();
    }

    /** Asks the background search to {@link #share}. */
    void shareSoon() {
        isDue = true;
    }

    boolean isDue() {
        return isDue;
    }

    /** Asks the members whether the cluster is new: a joining member has their data, except for a {@link ShardLoss}. Returns false if they do not tell. */
    boolean askMembers() throws IOException {
        Optional<Instant> before = since();
        if (before.isEmpty()) {
            return true;
        }
        NewClusterQuery.Answers answers = members.ask();
        tracker.membersAnswered(before.get(), answers.states());
        return answers.established() ? join() : !answers.unknown();
    }

    /** Takes over the lineage of a cluster that has its data. Members of earlier releases share none, and own all backups without a stamp. */
    private boolean join() throws IOException {
        Lineage shared;
        try {
            shared = plans.orElseThrow()
                    .read(NAME)
                    .flatMap(Shared::decode)
                    .map(Shared::lineage)
                    .orElse(Lineage.from(Instant.EPOCH));
        } catch (IOException | RuntimeException e) {
            return failed(e);
        }
        tracker.joined(shared);
        return true;
    }

    private static boolean failed(Exception cause) throws InterruptedIOException {
        Interrupts.throwIfInterrupted(cause);
        LOG.debug("The members cannot share the list of their backups now", cause);
        return false;
    }

    private Optional<Instant> since() {
        return tracker.replacementState().map(ReplacementState::since);
    }

    /** @param mayReplace whether the members have confirmed how old the data is. The plan store may have outlasted the data of an earlier cluster */
    private boolean merge(PlanStore store, boolean mayReplace) throws InterruptedIOException {
        try {
            for (int attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
                Optional<StoredPlan> stored = store.read(NAME);
                Optional<Instant> since = since();
                Optional<Shared> shared = ofSameData(stored, since);
                if (shared.isEmpty() && !mayReplace) {
                    return false;
                }
                shared.ifPresent(found -> tracker.merged(found.lineage()));
                Shared own = new Shared(since, tracker.state().lineage());
                if (shared.equals(Optional.of(own))
                        || store.write(NAME, stored.map(StoredPlan::version).orElse(PlanStore.ABSENT), own.encode())
                                .isPresent()) {
                    return true;
                }
            }
        } catch (IOException | RuntimeException e) {
            return failed(e);
        }
        return false;
    }
}
