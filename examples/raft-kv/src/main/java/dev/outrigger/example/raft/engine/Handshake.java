package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.WireReader;
import dev.outrigger.example.raft.store.WireWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** Asks another node for its {@link NodeClaim}. It is a gRPC call on the Raft port, which needs no open replica. Safe for use by many threads. */
final class Handshake {

    private static final long TIMEOUT_SECONDS = 2;
    private static final String SERVICE = "outrigger.raftkv.Handshake";
    private static final MethodDescriptor<byte[], byte[]> METHOD = MethodDescriptor.newBuilder(new Bytes(), new Bytes())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "ask"))
            .build();

    private final String clusterName;
    private final String self;

    Handshake(String clusterName, String self) {
        this.clusterName = requireNonNull(clusterName, "clusterName");
        this.self = requireNonNull(self, "self");
    }

    /**
     * The answer of a node.
     *
     * @param claim empty if the node runs a version without the handshake
     * @param endpointOfCaller where the node looks for the caller; empty if it does not know the name
     */
    record Answer(String node, Optional<NodeClaim> claim, Optional<String> endpointOfCaller) {

        NodeClaim.State state() {
            return claim.map(NodeClaim::state).orElse(NodeClaim.State.OPEN);
        }
    }

    /** Returns the service that answers the handshake. */
    ServerServiceDefinition service(Supplier<NodeClaim> claim, PeerConnections peers) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(METHOD, ServerCalls.asyncUnaryCall((call, out) -> answer(call, claim.get(), peers, out)))
                .build();
    }

    /** Asks a node once, and blocks. Returns nothing if it does not answer, or has another name or cluster name. */
    Optional<Answer> ask(RaftPeer peer) {
        InetSocketAddress address = RaftIds.socketAddress(peer.getAddress());
        if (address.isUnresolved()) {
            return Optional.empty();
        }
        String node = peer.getId().toString();
        byte[] call = new WireWriter().text(clusterName).text(node).text(self).toByteArray();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        // A new connection each time, since gRPC waits ever longer before it tries a failed one again.
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address).usePlaintext().build();
        try {
            return Optional.of(decode(node, ClientCalls.blockingUnaryCall(channel, METHOD, options, call)));
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? Optional.of(new Answer(node, Optional.empty(), Optional.empty()))
                    : Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }

    private void answer(byte[] call, NodeClaim claim, PeerConnections peers, StreamObserver<byte[]> out) {
        WireReader in = new WireReader(call);
        if (!in.text().equals(clusterName) || !in.text().equals(self)) {
            out.onError(Status.NOT_FOUND.asException());
            return;
        }
        out.onNext(new WireWriter()
                .text(claim.state().name())
                .text(claim.cluster().toString())
                .octet(claim.recorded() ? 1 : 0)
                .text(peers.endpoint(RaftIds.peerId(in.text())).orElse(""))
                .toByteArray());
        out.onCompleted();
    }

    private static Answer decode(String node, byte[] answer) {
        WireReader in = new WireReader(answer);
        NodeClaim claim =
                new NodeClaim(NodeClaim.State.valueOf(in.text()), ClusterId.parse(in.text()), in.octet() == 1);
        return new Answer(node, Optional.of(claim), Optional.of(in.text()).filter(text -> !text.isEmpty()));
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
