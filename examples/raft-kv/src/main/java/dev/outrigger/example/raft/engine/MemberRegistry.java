package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.RegisterState;
import dev.outrigger.example.raft.store.WireReader;
import dev.outrigger.example.raft.store.WireWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Stores the members, each in a register of the metadata group. Safe for use by many threads. Throws the exceptions of {@link Metadata}.
 */
final class MemberRegistry {

    private static final String PREFIX = "member/";

    private final Metadata metadata;

    MemberRegistry(Metadata metadata) {
        this.metadata = requireNonNull(metadata, "metadata");
    }

    /** Returns the members from the database of a replica that is not open. After a crash they are outdated or missing. */
    static List<MemberView> listStored(RegisterState state) throws IOException {
        return state.list(PREFIX).stream().map(entry -> decode(entry.value())).toList();
    }

    List<MemberView> list() {
        return members(metadata.list(PREFIX));
    }

    /** Returns the members from this node's replica, sorted by id. */
    List<MemberView> listLocal() {
        return members(metadata.listLocal(PREFIX));
    }

    /** Returns a member from the replicas of the other members. */
    Optional<MemberView> findOnPeers(String id) {
        return members(metadata.listFromPeers(PREFIX)).stream()
                .filter(member -> member.address().id().equals(id))
                .findFirst();
    }

    Optional<MemberView> find(String id) {
        return metadata.read(PREFIX + id).map(MemberRegistry::decode);
    }

    /** Creates a member. Returns {@code false} if it exists already. */
    boolean create(MemberView member) {
        return metadata.compareAndSet(key(member), Register.ABSENT, encode(member))
                .isPresent();
    }

    /** Updates a member. Repeats the update if another node has changed the member meanwhile. Does nothing if it does not exist. */
    void update(String id, UnaryOperator<MemberView> change) {
        Optional<Register> register = metadata.read(PREFIX + id);
        while (register.isPresent()) {
            MemberView now = decode(register.get());
            MemberView next = change.apply(now);
            boolean done = next.equals(now)
                    || metadata.compareAndSet(key(next), register.get().version(), encode(next))
                            .isPresent();
            if (done) {
                return;
            }
            register = metadata.read(PREFIX + id);
        }
    }

    void remove(String id) {
        metadata.remove(PREFIX + id);
    }

    private static List<MemberView> members(List<Register> registers) {
        return registers.stream().map(MemberRegistry::decode).toList();
    }

    private static String key(MemberView member) {
        return PREFIX + member.address().id();
    }

    private static byte[] encode(MemberView member) {
        MemberAddress address = member.address();
        return new WireWriter()
                .text(address.id())
                .text(address.host())
                .number(address.raftPort())
                .number(address.respPort())
                .number(address.opsPort())
                .number(member.uid())
                .text(member.state().name())
                .number(member.groups())
                .toByteArray();
    }

    private static MemberView decode(Register register) {
        return decode(register.value());
    }

    private static MemberView decode(byte[] value) {
        WireReader in = new WireReader(value);
        String id = in.text();
        String host = in.text();
        int raft = Math.toIntExact(in.number());
        int resp = Math.toIntExact(in.number());
        int ops = Math.toIntExact(in.number());
        long uid = in.number();
        MemberState state = MemberState.valueOf(in.text());
        return new MemberView(new MemberAddress(id, host, raft, resp, ops), uid, state, Math.toIntExact(in.number()));
    }
}
