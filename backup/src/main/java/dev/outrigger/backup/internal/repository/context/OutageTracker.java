package dev.outrigger.backup.internal.repository.context;

import dev.outrigger.backup.store.Location;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows how long the jobs of a process repeat failed requests in place, and for which requests that time is used up. So an outage gets the
 * time once, and not once for each attempt, job and file. Safe for use by many threads.
 */
public final class OutageTracker {

    /** After this time a job ends its attempt, and waits without a thread. */
    public static final Duration MAX_DURATION = Duration.ofMinutes(10);

    /** What the tool gives a file that fails alone. It records no damage, and somebody waits for its result. */
    static final Duration MAX_FILE_FAULT_IN_TOOL = Duration.ofSeconds(30);

    /** Subjects can be files, which may be deleted before they are ever read. */
    private static final int MAX_SUBJECTS = 10_000;

    private final Ticker ticker;
    private final Duration limit;
    private final Duration fileLimit;

    /** What has failed for the whole time, and has not succeeded since. */
    private final Set<Subject> lasting = ConcurrentHashMap.newKeySet();

    /**
     * What a request is about.
     *
     * @param kind is the same for requests that an outage affects alike, also in another attempt
     */
    record Subject(Location location, String kind) {}

    /**
     * Creates the outages of a node. A file that fails alone gets the whole time too: an outage may spare a part of the store, or what a
     * cache has.
     *
     * @param limit how long requests are repeated; zero if they are not
     */
    public OutageTracker(Ticker ticker, Duration limit) {
        this(ticker, limit, limit);
    }

    private OutageTracker(Ticker ticker, Duration limit, Duration fileLimit) {
        this.ticker = ticker;
        this.limit = limit;
        this.fileLimit = fileLimit;
    }

    /** Returns the outages of the backup tool. */
    public static OutageTracker ofTool(Ticker ticker) {
        return new OutageTracker(ticker, MAX_DURATION, MAX_FILE_FAULT_IN_TOOL);
    }

    /** Returns the retries of one attempt at a job, which tell the job when it waits, and end when it must stop. */
    public Retries retries(JobControl control) {
        return new Retries(this, control);
    }

    Ticker ticker() {
        return ticker;
    }

    Duration limit() {
        return limit;
    }

    /** Returns how long the first file that fails alone may take to recover. Others get no time after it, since there may be thousands. */
    Duration fileLimit() {
        return fileLimit;
    }

    boolean isLasting(Subject subject) {
        return lasting.contains(subject) || lasting.contains(new Subject(subject.location(), Retries.ANY_KIND));
    }

    /** @param isAlone whether the store has answered other requests meanwhile */
    void failedForGood(Subject subject, boolean isAlone) {
        if (lasting.size() >= MAX_SUBJECTS) {
            lasting.clear();
        }
        lasting.add(subject);
        if (!isAlone) {
            lasting.add(new Subject(subject.location(), Retries.ANY_KIND));
        }
    }

    void succeeded(Subject subject) {
        if (!lasting.isEmpty()) {
            lasting.remove(subject);
            lasting.remove(new Subject(subject.location(), Retries.ANY_KIND));
        }
    }
}
