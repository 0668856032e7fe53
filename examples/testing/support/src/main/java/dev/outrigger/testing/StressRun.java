package dev.outrigger.testing;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Decides how long a stress test runs, and which random choices it makes.
 *
 * <p>Without a setting a test makes a few rounds, and with {@code -Dstress.simulator=200} it makes 200. Both use a fixed seed, so that each
 * run is the same. With a time, such as {@code -Dstress.simulator=3m}, it looks for new faults with a new seed. {@code -Dstress.seed} sets
 * the seed.
 */
public final class StressRun {

    private static final long FIXED_SEED = 1;

    private final long seed;
    private final int rounds;
    private final long end;

    private StressRun(long seed, Length length) {
        this.seed = seed;
        this.rounds = length.rounds();
        this.end = System.nanoTime() + length.time().toNanos();
    }

    /** A group of stress tests with one setting. */
    public enum Kind {
        /** Mutates requests, and checks that the parser accepts none that Netty's codec refuses. */
        PARSER(Duration.ofMillis(1)),
        /**
         * Simulates backups, cleanups and verifications with crashes, pauses, outages, bit rot, changing keys and wrong
         * clocks.
         */
        SIMULATOR(Duration.ofMillis(200)),
        /**
         * Runs whole nodes and the backup tool, while an operator loses, reverts and clones volumes, unmounts
         * locations, restores backups, empties tables, slips in settings and acknowledges findings.
         */
        OPERATOR(Duration.ofSeconds(5)),
        /** Kills nodes during startup, backups, restores and deletions. */
        KV_NODE(Timeouts.WAIT),
        /** Kills members under load, and checks linearizability. */
        RAFT_KV(Timeouts.WAIT);

        /** Far more than a round takes. */
        private final Duration roundLimit;

        Kind(Duration roundLimit) {
            this.roundLimit = roundLimit;
        }

        private String property() {
            return "stress." + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private Length length(int defaultRounds) {
            String setting = System.getProperty(property(), String.valueOf(defaultRounds));
            try {
                return setting.matches("\\d{1,9}")
                        ? new Length(Integer.parseInt(setting), Duration.ZERO)
                        : new Length(1, Duration.parse("PT" + setting));
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException(
                        property() + ": '" + setting + "' (expected: a number of rounds, or a time such as 3m)", e);
            }
        }
    }

    /** A test runs until it has reached both. */
    private record Length(int rounds, Duration time) {}

    /** Starts a run, and prints how to repeat it. */
    public static StressRun start(Kind kind, int defaultRounds) {
        Length length = kind.length(defaultRounds);
        long seed = Long.getLong("stress.seed", length.time().isZero() ? FIXED_SEED : System.nanoTime());
        print("-D" + kind.property() + "=" + System.getProperty(kind.property(), String.valueOf(defaultRounds))
                + " -Dstress.seed=" + seed);
        return new StressRun(seed, length);
    }

    /** Returns how much longer than other tests a stress test may take with the current settings. */
    static Duration extraTime() {
        return Stream.of(Kind.values())
                .map(kind -> kind.length(0)
                        .time()
                        .plus(kind.roundLimit.multipliedBy(kind.length(0).rounds())))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Prints a line that belongs to the result of the run. */
    public static void print(String line) {
        System.out.println(line);
    }

    public long seed() {
        return seed;
    }

    /** Returns whether another round follows so many. */
    public boolean continuesAfter(int roundsDone) {
        return roundsDone < rounds || System.nanoTime() - end < 0;
    }
}
