package dev.outrigger.backup.internal.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.ManualTaskQueue;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

/** What the job of a coordinator says about the failure of a member. */
class MemberFailureTest {

    private static final URI SIDECAR = URI.create("https://user:secret@n2.invalid:9000/ops");

    private static String errorOfJob(String message) {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", TaskOptions.defaults(), context -> {
            throw TaskFailure.terminal(message);
        }));
        Task job = manual.enqueue("job", "");
        manual.tick();
        return manual.current(job).lastError().orElseThrow();
    }

    @Test
    void causeAndRemedySurviveEachCutDespiteLongNames() {
        String error = "Cannot read file " + "f".repeat(600) + " of table " + "t".repeat(250)
                + ": permission is denied." + " A detail follows.".repeat(40) + " Check the owner.";
        String refusal = new PeerClient.Response(409, JsonWriter.object(json -> json.field("error", error))).error();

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

    @Test
    void aRejectedTokenIsToldFromAProxyThatFails() {
        assertThat(new PeerClient.Response(401, new byte[0]).error()).contains("does not accept the credentials");
        assertThat(new PeerClient.Response(502, new byte[0]).error()).contains("status 502", "proxy");
    }
}
