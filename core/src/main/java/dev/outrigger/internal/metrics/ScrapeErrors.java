package dev.outrigger.internal.metrics;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.metrics.MetricType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import javax.management.RuntimeErrorException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the errors of sources. Logs an error when it starts and when it ends, not at every scrape.
 *
 * <p>Safe for any thread.
 */
final class ScrapeErrors {

    /** Only the name: this class is first used by a request, and a static initialiser that meets a full heap fails for good. */
    private static final String LOGGER = "outrigger.metrics";

    private static final String OUT_OF_MEMORY =
            ", because the JVM is out of memory. Give it more, or serve fewer series";

    /** A source may lose any number of families, with new names at each scrape. So it has a limited number of errors in memory. */
    private static final int MAX_REMEMBERED = 10_000;

    /** After so many errors of a source, one more is logged for each collection. */
    private static final int LOG_BURST = 1_000;

    /** A family that was incomplete or has lost samples is forgotten after so many collections without that error. */
    private static final int COLLECTIONS_REMEMBERED = 100;

    private final Map<String, SourceErrors> sources;

    ScrapeErrors(List<String> sourceNames) {
        this.sources = new LinkedHashMap<>();
        for (String name : sourceNames) {
            sources.putIfAbsent(name, new SourceErrors(name));
        }
    }

    /** Returns the family with the number of errors of each source. Each reader gets the current numbers. */
    Family family(String name) {
        String help = "Failures of a metrics source: collections, families or samples that were lost.";
        Samples counts = (suffixes, losses) -> {
            RecordedSamples now = new RecordedSamples(MetricType.COUNTER, sources.size());
            sources.values().forEach(errors -> now.add(errors.labels, errors.count.doubleValue()));
            return now.read(suffixes, losses);
        };
        return new Family(FamilyMetadata.of(name, MetricType.COUNTER, help, ""), counts, false);
    }

    /** Records how the writing of a family has ended. */
    void recordWriting(String source, String family, @Nullable Throwable loss) {
        Failure failure = new Failure(Stage.RENDER, source, family);
        if (loss == null) {
            recordSuccess(failure);
        } else {
            recordFailure(failure, loss);
        }
    }

    /** Counts an error, and logs it if it is new. */
    void recordFailure(Failure failure, Throwable cause) {
        SourceErrors errors = sources.get(failure.source());
        // An MBean server wraps the error of a getter.
        Throwable error = cause instanceof RuntimeErrorException wrapper ? wrapper.getTargetError() : cause;
        boolean memory = error instanceof OutOfMemoryError;
        if (errors != null && errors.fail(failure, memory)) {
            LogEntry.warn(Log.of(LOGGER))
                    .with("source", failure.source())
                    .with("subject", failure.subject())
                    .cause(cause)
                    .log(failure.name() + ": " + failure.stage().message + (memory ? OUT_OF_MEMORY : "") + ".");
        }
    }

    /** Records a success, and logs it if there was an error before. */
    private void recordSuccess(Failure failure) {
        SourceErrors errors = sources.get(failure.source());
        if (errors != null && errors.recover(failure)) {
            LogEntry.info(Log.of(LOGGER))
                    .with("source", failure.source())
                    .with("subject", failure.subject())
                    .log(failure.name()
                            + (failure.stage() == Stage.FAMILY
                                    ? ": no longer fails, or no longer exists"
                                    : ": metrics source recovered"));
        }
    }

    /** Records success for what a source has not lost in its latest collection, or no longer has. */
    void recordCollection(String source, Set<Failure> lost) {
        SourceErrors errors = sources.get(source);
        if (errors == null) {
            return;
        }
        errors.endCollection();
        if (!lost.contains(new Failure(Stage.COLLECT, source, ""))) {
            for (Failure failure : errors.failing.keySet()) {
                if ((failure.stage() == Stage.COLLECT || failure.stage() == Stage.FAMILY) && !lost.contains(failure)) {
                    recordSuccess(failure);
                }
            }
        }
    }

    /** Where a source failed. */
    enum Stage {
        COLLECT("This metrics source failed, so its metrics are missing from the scrape"),
        FAMILY("These metrics are left out of the scrape"),
        SAMPLES("Some samples are left out of the scrape"),
        RENDER("This metric is incomplete in the scrape");

        private final String message;

        Stage(String message) {
            this.message = message;
        }
    }

    /**
     * Identifies an error.
     *
     * @param subject the family; empty for the whole source
     * @param kind tells the errors of one subject apart; not shown, since the cause says it
     */
    record Failure(Stage stage, String source, String subject, String kind) {

        Failure(Stage stage, String source, String subject) {
            this(stage, source, subject, "");
        }

        private String name() {
            return subject.isEmpty() ? source : source + " " + subject;
        }
    }

    /** The errors of one source. */
    private static final class SourceErrors {

        final FixedLabels labels;
        final LongAdder count = new LongAdder();

        /** The errors that were logged, each with the last collection that had it. */
        final Map<Failure, Long> failing = new ConcurrentHashMap<>();

        /** This and the next fields are guarded by this object. */
        private long collections;

        private int logEventsLeft = LOG_BURST;

        /** The errors that were logged as a lack of memory. That is news even for a family that fails already. */
        private final Set<Failure> outOfMemory = new HashSet<>();

        SourceErrors(String source) {
            this.labels = FixedLabels.of(List.of("source"), List.of(source));
        }

        /** Returns whether the error is to be logged. If there are too many now, it is logged in a later scrape. */
        synchronized boolean fail(Failure failure, boolean memory) {
            count.increment();
            if (failing.replace(failure, collections) != null) {
                return memory && outOfMemory.add(failure);
            }
            boolean logged = failure.stage() == Stage.COLLECT || (logEventsLeft > 0 && failing.size() < MAX_REMEMBERED);
            if (logged) {
                logEventsLeft = Math.max(0, logEventsLeft - 1);
                failing.put(failure, collections);
                if (memory) {
                    outOfMemory.add(failure);
                }
            }
            return logged;
        }

        /** Returns whether the end of an error is to be logged: only if its start was. */
        boolean recover(Failure failure) {
            return !failing.isEmpty() && failing.remove(failure) != null;
        }

        synchronized void endCollection() {
            collections++;
            logEventsLeft = Math.min(LOG_BURST, logEventsLeft + 1);
            failing.values().removeIf(last -> collections - last > COLLECTIONS_REMEMBERED);
            outOfMemory.retainAll(failing.keySet());
        }
    }
}
