package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs of a cluster while a member waits for the store in place. The coordinator is n1. */
@Tag("slow")
class ClusterShortOutageTest {

    /** A sixth of the member timeout. */
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    private TestCluster cluster;
    private TestCluster.Node n1;
    private TestCluster.Node n2;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster(directory, builder -> builder.retryFor(OutageTracker.MAX_DURATION));
        n1 = cluster.node("n1");
        n2 = cluster.node("n2");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    private Outage outage(TestCluster.Node node, Operation first) {
        Outage outage = new Outage(first, "shard-");
        node.store.setHook(outage);
        return outage;
    }

    private String waitingJob(String path, String body) {
        String job = jobIdOf(n1.post(path, body));
        Outage.awaitWaiting(() -> n1.job(job));
        return job;
    }

    private String waitingBackup() {
        return waitingJob("/backup?wait=0", backupRequest("b1"));
    }

    /** Lets time pass no faster than the coordinator renews its request to n2. */
    private void pass(Duration time) {
        for (long i = 0; i < time.dividedBy(RENEWAL); i++) {
            int renewals = n2.shardRequests.get();
            await().until(() -> {
                if (n2.shardRequests.get() > renewals) {
                    return true;
                }
                cluster.clock.advance(Duration.ofSeconds(2));
                return false;
            });
        }
    }

    private JsonObject advanceUntil(String job, Predicate<JsonObject> condition) {
        return await().until(
                        () -> {
                            cluster.clock.advance(Duration.ofMillis(500));
                            return n1.job(job);
                        },
                        condition);
    }

    private JsonObject complete(String job) {
        return advanceUntil(job, now -> now.string("state").equals("completed"));
    }

    @Test
    void aMemberThatWaitsLongerThanTheMemberTimeoutKeepsItsShards() {
        Outage outage = outage(n2, Operation.CREATE);
        String job = waitingBackup();
        pass(Duration.ofSeconds(80));
        outage.end();

        assertThat(complete(job).object("result").string("status")).isEqualTo("completed");
        assertThat(n2.jobs(ShardTask.JOB.name())).hasSize(1);
    }

    @Test
    void aCoordinatorThatWaitsKeepsItsMembersAtWork() {
        CountDownLatch release = new CountDownLatch(1);
        n2.store.setHook(StoreHooks.blocking(Operation.CREATE, "shard-", release));
        cluster.leaders.put(0, "n3");
        Outage outage = new Outage(Operation.STAT, "shard-0");
        CountDownLatch written = new CountDownLatch(1);
        cluster.node("n3").store.setHook(StoreHooks.blocking(Operation.CREATE, "shard-", written));
        String job = jobIdOf(n1.post("/backup?wait=0", backupRequest("b1")));
        await().until(() -> !n2.jobs(ShardTask.JOB.name()).isEmpty());
        n1.store.setHook(outage);
        written.countDown();
        Outage.awaitWaiting(() -> n1.job(job));
        pass(Duration.ofSeconds(80));
        outage.end();
        release.countDown();

        assertThat(complete(job).object("result").string("status")).isEqualTo("completed");
        assertThat(n2.jobs(ShardTask.JOB.name())).hasSize(1);
    }

    @Test
    void aWaitingMemberStopsWithoutItsCoordinator() throws Exception {
        outage(n2, Operation.CREATE);
        waitingBackup();
        n2.reachable = false;
        cluster.clock.advance(Duration.ofSeconds(31));

        String part = n2.jobs(ShardTask.JOB.name()).get(0).string("id");
        assertThat(n2.await(part, "failed").string("last_error"))
                .startsWith("This member has stopped its work, since it no longer heard from the coordinator.");
        assertThat(n2.tables.leftovers()).isEmpty();
    }

    @Test
    void aWaitingMemberKeepsToTheLimitOfSnapshots() {
        outage(n2, Operation.CREATE);
        waitingBackup();
        String part = n2.jobs(ShardTask.JOB.name()).get(0).string("id");
        n2.tables.usableBytes(10);
        cluster.clock.advance(RENEWAL);

        assertThat(n2.await(part, "failed").string("store_fault")).isEqualTo("unavailable");
    }

    @Test
    void aTestRestoreWaitsForAMember() {
        n1.post("/backup", backupRequest("b1"));
        cluster.nodes.values().forEach(node -> node.tables.allowTestRestores());
        Outage outage = outage(n2, Operation.READ);
        String job = waitingJob("/backups/b1/prove", "{\"location\":\"" + TestNode.TEST_LOCATION + "\"}");
        outage.end();

        assertThat(complete(job).longValue("waits")).isZero();
        assertThat(n2.jobs(ShardTask.TEST_RESTORE_JOB.name())).hasSize(1);
    }

    @Test
    void aRestoreNamesTheMemberThatWaitsAndThatMemberDoesNotBeginAgain() {
        n1.post("/backup", backupRequest("b1"));
        Outage outage = outage(n2, Operation.READ);
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            String job = jobIdOf(n1.post("/restore", backupRequest("b1", "\"restore_mode\":\"overwrite\"")));
            advanceUntil(
                    job,
                    now -> now.object("progress")
                            .optionalString("phase")
                            .orElse("")
                            .startsWith("waits for n2"));
            outage.end();

            assertThat(complete(job).object("result").string("status")).isEqualTo("completed");
            assertThat(log.events())
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .noneMatch(message -> message.contains("trying again"))
                    .filteredOn(message -> message.contains("resumes"))
                    .hasSize(1);
        }
    }
}
