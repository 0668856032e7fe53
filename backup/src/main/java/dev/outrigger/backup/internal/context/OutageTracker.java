package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.store.Location;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits how long the jobs of a process retry failed requests, and remembers which requests have used up that time. So the limit applies once for
 * each outage, and not once for each attempt, job and file. Safe for use by many threads.
 */
public final class OutageTracker {

    /** After this time a job ends its attempt, and waits without a thread. */
    public static final Duration MAX_DURATION = Duration.ofMinutes(10);

    /** How long the tool retries one failing file while the store works. Short, because the tool records no damage, and a person waits for it. */
    static final Duration MAX_FILE_FAULT_IN_TOOL = Duration.ofSeconds(30);

    /** Limits the remembered failures. A failing file may be deleted before a read succeeds, and its entry would then stay for ever. */
    private static final int MAX_SUBJECTS = 10_000;

    private final Ticker ticker;
    private final Duration limit;
    private final Duration fileLimit;

    /** The requests that have failed until the time limit, and have not succeeded since. */
    private final Set<Subject> lasting = ConcurrentHashMap.newKeySet();

    /**
     * What a request is about.
     *
     * @param kind is the same for requests that an outage affects alike, also in another attempt
     */
    record Subject(Location location, String kind) {}

    /**
     * Creates the tracker of a node. A single failing file is also retried for the whole limit, because an outage may spare a part of the store, or
     * the files in a cache.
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

    /** Returns a tracker with the limits of the backup tool. */
    public static OutageTracker ofTool(Ticker ticker) {
        return new OutageTracker(ticker, MAX_DURATION, MAX_FILE_FAULT_IN_TOOL);
    }

    /** Returns the retries of one attempt at a job, which tell the job when it waits, and end when it must stop. */
    public Retries retries(JobControl control) {
        return new Retries(this, control);
    }

    public Ticker ticker() {
        return ticker;
    }

    Duration limit() {
        return limit;
    }

    /** Returns how long the first file that fails alone is retried. The job does not wait for further ones, since there may be thousands. */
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
