package dev.outrigger.example.raft.engine;

import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses snapshots while the node opens its replicas. Ratis holds back log entries until a replica has started, but not a snapshot, which can
 * make the start fail. The leader sends it again.
 */
record SnapshotGate(BooleanSupplier isStarting) implements ServerInterceptor {

    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (isStarting.getAsBoolean()
                && call.getMethodDescriptor().getFullMethodName().equals(METHOD)) {
            call.close(Status.UNAVAILABLE.withDescription("the node is starting"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(call, headers);
    }
}
