package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.repository.BackupRepository;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One run of a node's program, from its start to its end. The simulated processes that begin in it share its memory. Used by one thread at
 * a time.
 */
final class Boot {

    /** Each pause between two tries takes so long. Otherwise a thread would wake up thousands of times in one outage. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** Whether the host declares its files immutable. */
    final boolean declaresImmutable;

    final int maxPieceBytes;
    final KnownFiles knownFiles = new KnownFiles();

    private final Simulation simulation;
    private final OutageTracker outages;

    private long nanos;
    private BooleanSupplier isWriting = () -> false;

    Boot(Simulation simulation, boolean declaresImmutable, int maxPieceBytes) {
        this.simulation = simulation;
        this.declaresImmutable = declaresImmutable;
        this.maxPieceBytes = maxPieceBytes;
        this.outages =
                new OutageTracker(new Pauses(), simulation.hasRetries() ? OutageTracker.MAX_DURATION : Duration.ZERO);
    }

    /**
     * Returns the boot in which a job writes shards. A job that records a change holds a lock of its boot, and a process that waited for that
     * lock would never end its turn. So two jobs share a boot at the same time only in a history in which no file rots.
     *
     * @param runs tells whether the job still runs
     */
    Boot forWriting(BooleanSupplier runs) {
        if (simulation.hasRot() && isWriting.getAsBoolean()) {
            return new Boot(simulation, declaresImmutable, maxPieceBytes);
        }
        isWriting = runs;
        return this;
    }

    /** Returns a repository whose requests are repeated in place, as they are for one attempt at a job. */
    BackupRepository retrying(BackupRepository repository, JobControl control) {
        return repository.retrying(outages.retries(control));
    }

    /** Lets other processes run while one waits for the store. */
    private final class Pauses implements Ticker {

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public void sleep(long atLeast) {
            nanos += PAUSE.toNanos();
            simulation.coverage().add(Coverage.Event.RETRIES_IN_PLACE, 1);
            simulation.await(List.of());
        }
    }
}
