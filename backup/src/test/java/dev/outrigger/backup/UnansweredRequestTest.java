package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests whose checks the store leaves unanswered. */
@Tag("integration")
class UnansweredRequestTest extends TwoLocations {

    private Future<String> send(String type) {
        FutureTask<String> response = new FutureTask<>(() -> request(type, DOWN));
        new Thread(response).start();
        return response;
    }

    private static void awaitEndOfChecks() {
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("outrigger-store-check")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restore", "verify", "prove", "delete"})
    void after30SecondsARequestGets503AndNeverAJob(String type) throws Exception {
        String jobs = node.get("/jobs");
        Hang hang = hang(DOWN, new Hang((operation, name) -> true));
        Future<String> response = send(type);
        hang.awaitRequest();

        node.clock.advance(Duration.ofSeconds(29));
        await().until(() -> node.sidecar.spareThreads.get() == 1);
        assertThat(response).isNotDone();
        node.clock.advance(Duration.ofSeconds(1));

        assertThat(response.get()).startsWith("503 ").contains(DOWN + " has not answered for 30 seconds");
        assertThat(node.sidecar.spareThreads).hasValue(0);
        hang.close();
        awaitEndOfChecks();
        assertThat(node.get("/jobs")).isEqualTo(jobs);
        assertThat(node.get("/backups/b1?location=" + DOWN)).startsWith("200 ");
    }

    @Test
    void aHangingRestoreRequestHoldsUpNoOtherAndLeavesNoMarker() throws Exception {
        List<StoredObject> before = node.store().list("", "", 1_000);
        Hang hang = hang(DOWN, Hang.at(Operation.STAT, "shard-"));
        Future<String> response = send("restore");
        hang.awaitRequest();

        node.await(jobIdOf(request("restore", UP)), "completed");

        node.clock.advance(Duration.ofSeconds(30));
        assertThat(response.get()).startsWith("503 ");
        hang.close();
        awaitEndOfChecks();
        assertThat(node.store().list("", "", 1_000)).isEqualTo(before);
        assertThat(node.jobs("restore")).hasSize(1);
    }

    @Test
    void ofTwoRestoresOfATableThatAreCheckedTogetherOneIsRefused() throws Exception {
        Hang checks = hang(DOWN, Hang.at(Operation.STAT, "shard-"));
        Future<String> response = send("restore");
        checks.awaitRequest();
        hang(UP, Hang.at(Operation.READ, "shard-"));
        assertThat(node.post("/restore", body("b1", UP, ",\"restore_mode\":\"overwrite\"")))
                .startsWith("202 ");

        checks.close();

        assertThat(response.get()).startsWith("409 ").contains("Another restore of table 'orders'");
    }

    @Test
    void checksThatGetAnswersMayTakeLongerTogether() throws Exception {
        Hang first = hang(DOWN, Hang.at(Operation.STAT, "shard-0"));
        Future<String> response = send("restore");
        first.awaitRequest();
        node.clock.advance(Duration.ofSeconds(29));
        Hang second = hang(DOWN, Hang.at(Operation.STAT, "shard-1"));
        first.close();
        second.awaitRequest();
        node.clock.advance(Duration.ofSeconds(29));
        await().until(() -> node.sidecar.spareThreads.get() == 1);

        second.close();

        assertThat(response.get()).startsWith("202 ");
    }
}
