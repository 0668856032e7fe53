package dev.outrigger.backup.internal.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.backup.internal.job.queue.ManualTaskQueue;
import dev.outrigger.backup.internal.node.http.JobJson;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the job of a coordinator says about the failure of a member. */
class MemberFailureTest {

    private static final URI SIDECAR = URI.create("https://user:secret@n2.invalid:9000/ops");

    private static String errorOfJob(String message) {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", TaskOptions.defaults(), context -> {
            throw TaskFailure.terminal(message);
        }));
        Job job = manual.enqueue("job", "");
        manual.tick();
        return manual.current(job).lastError().orElseThrow();
    }

    @Test
    void causeAndRemedySurviveEachCutDespiteLongNames() {
        String error = "Cannot read file " + "f".repeat(600) + " of table " + "t".repeat(250)
                + ": permission is denied." + " A detail follows.".repeat(40) + " Check the owner.";
        String refusal = new PeerClient.Response(
                        409, JsonWriter.object(json -> json.field("error", error)), Optional.empty())
                .error();

        for (String received : new String[] {refusal, errorOfJob(error)}) {
            assertThat(errorOfJob(ShardAssignments.describe(new NodeAddress("m".repeat(255)), received)))
                    .startsWith("Member mmm")
                    .contains("could not do its part. Cannot read file fff", ": permission is denied.")
                    .endsWith("Check the owner.");
        }
    }

    @Test
    void anUnreachableMemberHasItsCauseAndItsAddressWithoutCredentials() {
        assertThat(PeerException.unreachable(SIDECAR, new ConnectException("Connection refused")))
                .hasMessage("Cannot reach its sidecar at https://n2.invalid:9000: the connection is refused. "
                        + PeerException.CHECK_ADDRESS);
        assertThat(PeerException.unreachable(SIDECAR, new UnknownHostException("n2.invalid")))
                .hasMessageContaining("the host name is unknown");
        assertThat(PeerException.unreachable(SIDECAR, new IOException("/secret/path")))
                .hasMessage("Cannot reach its sidecar at https://n2.invalid:9000. " + PeerException.CHECK_ADDRESS);
    }

    private static MemberClient.Failed failedBy(Exception cause) {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", TaskOptions.defaults(), context -> {
            throw TaskFailure.terminal("No. Ask.", cause);
        }));
        Job job = manual.enqueue("job", "");
        manual.tick();
        JsonObject json = JsonReader.object(JobJson.of(manual.queue(), manual.current(job)));
        return new MemberClient.Failed(
                json.string("last_error"),
                StoreFault.of(json.optionalString("store_fault").orElse("")));
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "WAIT"})
    void theKindOfAStoresFailureReachesTheCoordinator(StoreException.Kind kind) {
        StoreException decoded = failedBy(new StoreException(kind, "Other words."))
                .storeFailure(new NodeAddress("n2"))
                .orElseThrow();

        assertThat(decoded.kind()).isEqualTo(kind);
        assertThat(decoded.reason()).isEqualTo("Member n2 cannot use the store. No. Ask.");
    }

    @Test
    void theDiskOfAMemberMakesAJobWaitWithoutBlamingTheStore() {
        StoreException decoded = failedBy(StoreException.outsideStore(new Diagnosis("Other words.", ""), "", null))
                .storeFailure(new NodeAddress("n2"))
                .orElseThrow();

        assertThat(decoded.describe()).isEqualTo("Member n2 cannot use the store. No. Ask.");
        assertThat(decoded.isPermanent()).isFalse();
    }

    @Test
    void anotherErrorOfAMemberIsNoFailureOfTheStore() {
        NodeAddress member = new NodeAddress("n2");
        IOException other = new IOException();

        assertThat(failedBy(other).storeFailure(member)).isEmpty();
        assertThat(failedBy(new StoreFullException("It is full", Location.parse("s3://bucket"), other))
                        .storeFailure(member))
                .isEmpty();
    }

    @Test
    void aRejectedTokenIsToldFromAProxyThatFails() {
        assertThat(new PeerClient.Response(401, new byte[0], Optional.empty()).error())
                .contains("does not accept the credentials");
        assertThat(new PeerClient.Response(502, new byte[0], Optional.empty()).error())
                .contains("status 502", "proxy");
    }
}
