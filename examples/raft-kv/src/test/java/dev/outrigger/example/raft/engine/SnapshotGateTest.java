package dev.outrigger.example.raft.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SnapshotGateTest {

    @Test
    void aNodeThatHasNotOpenedItsReplicasRefusesASnapshot(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.stopped(directory, builder -> builder)) {
            cluster.listen("n1");
            MemberAddress node = cluster.founder("n1");
            ManagedChannel channel = NettyChannelBuilder.forAddress(node.host(), node.raftPort())
                    .usePlaintext()
                    .build();
            try {
                assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(
                                channel,
                                RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(),
                                CallOptions.DEFAULT,
                                InstallSnapshotRequestProto.getDefaultInstance()))
                        .hasMessage("UNAVAILABLE: the node is starting");
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
