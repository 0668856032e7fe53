package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.job.queue.TaskCodec;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs at one location while the store of another refuses connections or hangs. */
@Tag("integration")
class OtherLocationTest extends TwoLocations {

    private String submit(String type, String location) {
        return jobIdOf(request(type, location));
    }

    private String stalled(String type, Hang hang) {
        hang(DOWN, hang);
        String job = submit(type, DOWN);
        hang.awaitRequest();
        node.advance(StoreWaitTracker.MAX_SILENCE);
        Outage.awaitWaiting(() -> node.job(job));
        return job;
    }

    private String refused(String type, Outage outage) {
        node.store(DOWN).setHook(outage);
        String job = submit(type, DOWN);
        Outage.awaitWaiting(() -> node.job(job));
        return job;
    }

    private void awaitQueued(String job) {
        node.wakeQueue();
        await().untilAsserted(() -> assertThat(
                        node.job(job).object("progress").optionalString("phase").orElse(""))
                .startsWith("waits for another job"));
    }

    private void assertCompletesInPlace(String job) {
        JsonObject ended = node.await(job, "completed");
        assertThat(ended.longValue("attempts")).isOne();
        assertThat(ended.longValue("waits")).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "backup,WRITE,shard-",
        "backup,PUT_IF_ABSENT,b2",
        "restore,READ,shard-",
        "verify,READ,shard-",
        "prove,READ,shard-",
        "gc,LIST,''"
    })
    void aHangingStoreHoldsUpNoJobElsewhere(String type, Operation operation, String prefix) {
        Hang hang = Hang.at(operation, prefix);
        String first = stalled(type, hang);

        assertCompletesInPlace(submit(type, UP));

        hang.close();
        assertCompletesInPlace(first);
    }

    @ParameterizedTest
    @CsvSource({
        "backup,CREATE,backup",
        "restore,READ,restore",
        "verify,READ,verify",
        "prove,READ,prove",
        "restore,READ,prove"
    })
    void aRefusingStoreHoldsUpNoJobElsewhere(String type, Operation operation, String otherType) {
        Outage outage = new Outage(operation, "shard-");
        String first = refused(type, outage);

        assertCompletesInPlace(submit(otherType, UP));

        outage.end();
        node.advance(Duration.ofSeconds(1));
        assertCompletesInPlace(first);
    }

    @Test
    void backupsAtOneLocationStillRunOneAfterTheOther() {
        stalled("backup", Hang.at(Operation.CREATE, "shard-"));
        String second = jobIdOf(node.post("/backup?wait=0", body("b3", DOWN, "")));

        node.await(submit("backup", UP), "completed");

        assertThat(node.job(second).string("state")).isEqualTo("pending");
    }

    @Test
    void moreHangingLocationsThanWorkersHoldUpNoJob() {
        for (int i = 0; i < 10; i++) {
            Hang hang = hang(DOWN + i, Hang.at(Operation.LIST, ""));
            submit("gc", DOWN + i);
            hang.awaitRequest();
            node.clock.advance(StoreWaitTracker.MAX_SILENCE);
        }

        assertCompletesInPlace(submit("gc", UP));
    }

    @Test
    void aJobWhoseStoreReturnsTransfersNothingWhileAnotherDoes() {
        Hang outage = Hang.at(Operation.CREATE, "shard-");
        String first = stalled("backup", outage);
        Hang busy = hang(UP, Hang.at(Operation.COMMIT, "shard-"));
        String second = submit("backup", UP);
        busy.awaitRequest();

        outage.close();

        awaitQueued(first);
        assertThat(node.job(first).object("progress").longValue("done_bytes")).isZero();
        busy.close();
        assertCompletesInPlace(second);
        assertCompletesInPlace(first);
    }

    @Test
    void theHostTakesOneSnapshotAtATimeAndMayBlockItUntilAnotherIsClosed() throws IOException {
        Hang outage = Hang.at(Operation.CREATE, "shard-");
        String first = stalled("backup", outage);
        Hang host = hang("host", Hang.at(Operation.READ, "snapshot"));
        List<String> calls = new CopyOnWriteArrayList<>();
        node.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                calls.add(step);
                host.before(Operation.READ, step);
            }
        });
        String second = submit("backup", UP);
        host.awaitRequest();

        outage.close();

        awaitQueued(first);
        assertThat(calls).containsOnlyOnce("snapshot");
        assertThat(node.tables.leftovers()).isEmpty();
        host.close();
        assertCompletesInPlace(second);
        assertCompletesInPlace(first);
    }

    @Test
    void aFurtherSnapshotIsOpenedOnlyWhenItFits() throws IOException {
        stalled("backup", Hang.at(Operation.CREATE, "shard-"));
        List<String> held = node.tables.leftovers();
        node.tables.usableBytes(17); // The open snapshot has 9 bytes.

        String second = submit("backup", UP);

        awaitQueued(second);
        assertThat(node.tables.leftovers()).isEqualTo(held);
        node.tables.usableBytes(18);
        node.advance(Duration.ofSeconds(10));
        assertCompletesInPlace(second);
    }

    @Test
    void aBackupThatWaitsForRoomCanBeCanceled() {
        stalled("backup", Hang.at(Operation.CREATE, "shard-"));
        node.tables.usableBytes(1);
        String second = submit("backup", UP);
        awaitQueued(second);

        node.post("/jobs/" + second + "/cancel", "");

        node.await(second, "canceled");
    }

    @Test
    void aPendingBackupGivesUpItsSnapshotsForOneThatCanRun() throws IOException {
        String first = refused("backup", new Outage(Operation.CREATE, "shard-"));
        node.clock.advance(OutageTracker.MAX_DURATION);
        node.await(first, "pending");
        assertThat(node.tables.leftovers()).isNotEmpty();
        node.tables.usableBytes(1);

        assertCompletesInPlace(submit("backup", UP));

        assertThat(node.tables.leftovers()).isEmpty();
    }

    @Test
    void waitingBackupsShareTheTenthOfTheFreeSpace() throws IOException {
        node.tables.usableBytes(100);
        refused("backup", new Outage(Operation.CREATE, "shard-"));
        List<String> held = node.tables.leftovers();
        node.store(UP).setHook(new Outage(Operation.CREATE, "shard-"));

        String second = submit("backup", UP);

        await().until(() -> node.job(second).longValue("waits") == 1);
        assertThat(node.tables.leftovers()).isEqualTo(held);
    }

    @ParameterizedTest
    @CsvSource({"1000000000,completed", "1,failed"})
    void aRestoreThatLacksSpaceWaitsForTheOneThatItHasOvertaken(long freeAfterwards, String state) {
        Hang outage = hang(DOWN, Hang.at(Operation.READ, "shard-"));
        String first = submit("restore", DOWN);
        outage.awaitRequest();
        String second = submit("restore", UP);
        node.tables.usableBytes(1);

        node.advance(StoreWaitTracker.MAX_SILENCE);

        awaitQueued(second);
        node.tables.usableBytes(freeAfterwards);
        outage.close();
        node.await(first, state);
        node.await(second, state);
    }

    @Test
    void aRestoreChecksItsSpaceAgainAfterAWait() throws IOException {
        Hang outage = Hang.at(Operation.READ, "shard-");
        String job = stalled("restore", outage);
        node.tables.usableBytes(1);

        outage.close();

        assertThat(node.await(job, "failed").string("last_error")).contains("The restore needs");
        assertThat(node.tables.leftovers()).isEmpty();
        assertThat(node.get("/backups/b1?location=" + DOWN)).doesNotContain("damaged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashCostsAnAttemptOnlyWhileTheJobWorks(boolean hangs) throws IOException {
        Hang hang = Hang.at(Operation.CREATE, "shard-");
        String job = hangs ? stalled("backup", hang) : refused("backup", new Outage(Operation.CREATE, "shard-"));

        assertThat(storedAttempts(job)).isZero();
        assertThat(node.job(job).longValue("attempts")).isOne();

        Hang busy = hang(DOWN, Hang.at(Operation.COMMIT, "shard-"));
        node.clock.advance(Duration.ofSeconds(1));
        hang.close();
        busy.awaitRequest();
        assertThat(storedAttempts(job)).isOne();
    }

    /** Returns what the next process would find. */
    private int storedAttempts(String job) throws IOException {
        return TaskCodec.decode(Files.readAllBytes(directory.resolve("ops/tasks/" + job + ".json")))
                .attempts();
    }
}
