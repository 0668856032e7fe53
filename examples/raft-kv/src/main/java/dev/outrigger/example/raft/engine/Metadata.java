package dev.outrigger.example.raft.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.example.raft.store.RegisterCommand;
import dev.outrigger.example.raft.store.RegisterState;
import dev.outrigger.example.raft.store.WireReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Named values that all nodes share. A value can only be changed by a caller that knows its latest version.
 *
 * <p>Reads are linearizable. Every method may throw a {@link StoreException}, as in {@link ClusterKeys}. If the outcome of a change is
 * uncertain, read the value to find out. Keys that start with {@code member/} are reserved for the engine.
 */
public final class Metadata {

    private final Router router;
    private final LocalDivisions divisions;

    Metadata(Router router, LocalDivisions divisions) {
        this.router = requireNonNull(router, "router");
        this.divisions = requireNonNull(divisions, "divisions");
    }

    /** Returns the registers whose keys start with a prefix, sorted by key. */
    public List<Register> list(String prefix) {
        return registers(router.read(GroupName.METADATA, QueryType.STATE, prefix.getBytes(UTF_8)));
    }

    /** Returns a register; empty if it does not exist. */
    public Optional<Register> read(String key) {
        return list(key).stream().filter(register -> register.key().equals(key)).findFirst();
    }

    /**
     * Returns the registers whose keys start with a prefix from this node's replica, sorted by key. They may be outdated. Never blocks.
     * Returns none if the replica is not open.
     *
     * @throws StoreException with {@link Reason#FAILED} if the database of the replica fails
     */
    public List<Register> listLocal(String prefix) {
        Optional<RegisterState> here = divisions
                .state(GroupName.METADATA)
                .filter(RegisterState.class::isInstance)
                .map(RegisterState.class::cast);
        if (here.isEmpty()
                || divisions.phase() == LocalDivisions.Phase.CLOSED
                || divisions.isClosed(GroupName.METADATA)) {
            return List.of();
        }
        try {
            return here.get().list(prefix).stream().map(Metadata::register).toList();
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, "the metadata on this node cannot be read", e);
        }
    }

    /**
     * Writes a register if it has not changed since it was read.
     *
     * @param expectedVersion the version that was read, or {@link Register#ABSENT} to write only if the register does not exist
     * @return the written register; empty if it has another version
     */
    public Optional<Register> compareAndSet(String key, long expectedVersion, byte[] value) {
        RegisterCommand command = new RegisterCommand.CompareAndSet(key, expectedVersion, value);
        long version = new WireReader(router.write(GroupName.METADATA, command.encode())).number();
        return version == Register.ABSENT ? Optional.empty() : Optional.of(new Register(key, version, value));
    }

    /** Removes a register of any version. Returns whether it existed. */
    public boolean remove(String key) {
        RegisterCommand command = new RegisterCommand.Remove(key);
        return new WireReader(router.write(GroupName.METADATA, command.encode())).number() == 1;
    }

    /** Returns the registers whose keys start with a prefix from the other members. */
    List<Register> listFromPeers(String prefix) {
        return registers(router.readFromPeers(GroupName.METADATA, prefix.getBytes(UTF_8)));
    }

    private static List<Register> registers(byte[] answer) {
        return RegisterState.entries(answer).stream().map(Metadata::register).toList();
    }

    private static Register register(RegisterState.Entry entry) {
        return new Register(entry.key(), entry.version(), entry.value());
    }
}
