package dev.outrigger.internal.health;

import java.util.List;

/**
 * Remembers whether a poll since the start of the node has found no recovering shard. That is kept here and not in a rule, so that nodes can
 * share a rule.
 *
 * <pre>
 *   starting ── all gates have opened ──▶ running ── no shard recovers ──▶ over
 *                                            ▲
 *                                  a gate closes or opens
 *                                            ▼
 *                                        suspended
 * </pre>
 *
 * <p>Guarded by the lock of the monitor.
 */
final class FirstRecovery {

    private State state = State.STARTING;

    private enum State {
        STARTING,
        RUNNING,
        SUSPENDED,
        OVER
    }

    /** Notes that all gates have been open. */
    void start() {
        state = State.RUNNING;
    }

    /**
     * Suspends the wait while a gate is closed, because the host may list no shards then. Maintenance leaves the engine as it is.
     *
     * @return whether the wait has just been resumed, so that earlier polls must not count
     */
    boolean followGates(List<GateReport> gates) {
        if (state != State.RUNNING && state != State.SUSPENDED) {
            return false;
        }
        boolean closed = gates.stream().anyMatch(gate -> !gate.open() && !gate.isMaintenance());
        boolean resumed = state == State.SUSPENDED && !closed;
        state = closed ? State.SUSPENDED : State.RUNNING;
        return resumed;
    }

    /** Takes the result of a poll whose states count. */
    void observe(ShardRecovery recovery) {
        if (state == State.RUNNING && recovery.shards() == 0) {
            state = State.OVER;
        }
    }

    boolean isOver() {
        return state == State.OVER;
    }
}
