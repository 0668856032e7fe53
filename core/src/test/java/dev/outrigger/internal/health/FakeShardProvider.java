package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A provider whose shard states a test sets. */
public final class FakeShardProvider implements ShardProvider {

    private Runnable changeListener = () -> {};
    private int total = 1_024;
    private List<ShardState> states = new ArrayList<>();
    private @Nullable RuntimeException failure;
    private boolean totalFails;
    private int visits;

    public static FakeShardProvider of(ShardState... states) {
        FakeShardProvider shards = new FakeShardProvider();
        shards.states = List.of(states);
        return shards;
    }

    public static ShardState shard(int id, ShardStatus status) {
        return ShardState.unreplicated(id, status);
    }

    @Override
    public int totalShards() {
        if (totalFails) {
            throw new IllegalStateException("no leader");
        }
        return total;
    }

    @Override
    public void visitShards(ShardVisitor visitor) {
        visits++;
        if (failure != null) {
            throw failure;
        }
        for (ShardState state : states) {
            state.accept(visitor);
        }
    }

    @Override
    public void onChange(Runnable shardsChanged) {
        if (failure != null) {
            throw failure;
        }
        changeListener = shardsChanged;
    }

    public int visits() {
        return visits;
    }

    public void total(int newTotal) {
        total = newTotal;
    }

    public void failTotal() {
        totalFails = true;
    }

    public void setStates(ShardState... newStates) {
        states = List.of(newStates);
    }

    public void failWith(RuntimeException newFailure) {
        failure = newFailure;
    }

    public void recover() {
        failure = null;
    }

    public void notifyChange() {
        changeListener.run();
    }
}
