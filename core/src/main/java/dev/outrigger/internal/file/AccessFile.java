package dev.outrigger.internal.file;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.file.WatchedFiles.NamedFileException;
import dev.outrigger.internal.runtime.Log;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A file that grants access, such as one with tokens or with certificate authorities. What has left the file
 * stops working, also if the file is now empty, missing or malformed.
 *
 * <p>A change counts once two reads, 5 s apart, find the same content or no file. A file that is being written thus
 * neither locks anybody out, nor turns half a line into a token. Any other error of reading says nothing about the
 * content, and keeps the value. A pipe is read only once.
 *
 * <p>The sidecar refreshes and checks the files that an authenticator returns from {@code Authenticator.watched()}.
 *
 * <p>Safe for any thread. {@link #current()} is one volatile read.
 *
 * @param <T> what the file grants; must be safe for any thread
 */
public final class AccessFile<T> implements WatchedResource {

    /** How long a change must last before it counts. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private static final Log LOG = Log.of("outrigger.files");
    private static final byte[] NO_FILE = {};
    private static final int MAX_NAMED_FAULTS = 3;

    /** More changes in a row than a person makes who saves a file several times. */
    private static final int MAX_UNSETTLED_CHANGES = 6;

    private final Format<T> format;
    private final Path file;
    private final LongSupplier nanoTime;

    /** A pipe is empty when it is read again, although nothing has been revoked. */
    private final boolean isPipe;

    private final AtomicLong failures = new AtomicLong();

    private volatile Grant<T> grant;
    private volatile Optional<String> problem = Optional.empty();

    // Guarded by this. Only digests are kept, since the content may be secret.
    private byte[] grantDigest;
    private byte[] lastDigest;
    private long lastChangeNanos;
    private int unsettledChanges;

    /**
     * A kind of file.
     *
     * @param <T> what the file grants
     * @param name the name for metrics
     * @param what what messages call the content, in the plural
     * @param maxBytes the size of the largest file, in whole MiB
     * @param nothing the value that grants no access
     * @param parser creates the value from the content
     */
    public record Format<T>(String name, String what, int maxBytes, T nothing, Parser<T> parser) {

        /** Creates a format for files of at most 1 MiB. */
        public Format(String name, String what, T nothing, Parser<T> parser) {
            this(name, what, BoundedInput.MAX_BYTES, nothing, parser);
        }
    }

    /**
     * Parses the content of a file. No message may contain any of the content.
     *
     * @param <T> what the file grants
     */
    @FunctionalInterface
    public interface Parser<T> {

        /**
         * Returns what the good entries grant.
         *
         * @param skipped takes place, cause and remedy of each bad entry
         * @throws Exception if there is no good entry
         */
        T parse(byte[] content, Consumer<String> skipped) throws Exception;
    }

    private record Grant<T>(T value, Optional<String> problem) {}

    private AccessFile(
            Format<T> format, Path file, boolean isPipe, LongSupplier nanoTime, Grant<T> grant, byte[] digest) {
        this.format = format;
        this.file = file;
        this.nanoTime = nanoTime;
        this.isPipe = isPipe;
        this.grant = grant;
        this.grantDigest = digest;
        this.lastDigest = digest;
    }

    /**
     * Reads a file for the first time.
     *
     * @param nanoTime the clock for the time between two reads, usually {@code System::nanoTime}
     * @throws UnusableFileException if it cannot be read, or has no good entry
     */
    public static <T> AccessFile<T> read(Format<T> format, Path file, LongSupplier nanoTime) {
        try {
            // Before the read, since the writer of a named pipe may remove it afterwards.
            boolean isPipe = WatchedFiles.isPipe(format.what, file);
            byte[] content = WatchedFiles.read(format.what, file, format.maxBytes);
            AccessFile<T> read =
                    new AccessFile<>(format, file, isPipe, nanoTime, parse(format, file, content), digest(content));
            read.report(read.grant.problem);
            return read;
        } catch (Exception e) { // A parser may throw any exception for bad content.
            throw new UnusableFileException(WatchedFiles.describe(format.what, List.of(file), e), e);
        }
    }

    /** Returns what the file grants now. */
    public T current() {
        return grant.value;
    }

    /** Returns what is wrong with the file, what follows from that, and what to do. */
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public String name() {
        return format.name;
    }

    @Override
    public boolean isStale() {
        return problem.isPresent();
    }

    @Override
    public long failures() {
        return failures.get();
    }

    @Override
    public synchronized void refresh() {
        if (isPipe) {
            return;
        }
        byte[] content;
        try {
            content = WatchedFiles.read(format.what, file, format.maxBytes);
        } catch (NamedFileException e) {
            if (!(e.getCause() instanceof NoSuchFileException)) {
                reportUnknownContent(String.valueOf(e.getMessage()));
            } else if (isSettledChange(NO_FILE)) {
                apply(nothing(e), NO_FILE);
            }
            return;
        }
        byte[] digest = digest(content);
        if (isSettledChange(digest)) {
            apply(parseOrNothing(content), digest);
        }
    }

    /** Notes a read. The time counts, and not the number of reads, because several sidecars may share this object. */
    private boolean isSettledChange(byte[] digest) {
        long now = nanoTime.getAsLong();
        if (!Arrays.equals(digest, lastDigest)) {
            lastDigest = digest;
            lastChangeNanos = now;
            unsettledChanges++;
        }
        if (Arrays.equals(digest, grantDigest)) {
            unsettledChanges = 0;
            report(grant.problem);
            return false;
        }
        if (now - lastChangeNanos >= SETTLE_TIME.toNanos()) {
            return true;
        }
        if (unsettledChanges > MAX_UNSETTLED_CHANGES) {
            reportUnknownContent(file + " has another content at each read. Stop the program that keeps writing it.");
        }
        return false;
    }

    private void apply(Grant<T> next, byte[] digest) {
        grant = next;
        grantDigest = digest;
        unsettledChanges = 0;
        LOG.info("The {} in {} have changed, and the change is in effect", format.what, file);
        report(next.problem);
    }

    private Grant<T> parseOrNothing(byte[] content) {
        try {
            return parse(format, file, content);
        } catch (Exception e) { // A parser may throw any exception for bad content.
            return nothing(e);
        }
    }

    private static <T> Grant<T> parse(Format<T> format, Path file, byte[] content) throws Exception {
        List<String> faults = new ArrayList<>();
        T value = format.parser.parse(content, faults::add);
        if (faults.isEmpty()) {
            return new Grant<>(value, Optional.empty());
        }
        int named = Math.min(faults.size(), MAX_NAMED_FAULTS);
        return new Grant<>(
                value,
                Optional.of("Only some of the " + format.what + " in " + file + " are accepted. "
                        + String.join(" ", faults.subList(0, named))
                        + (named < faults.size() ? " In all, " + faults.size() + " entries are skipped." : "")));
    }

    private Grant<T> nothing(Exception cause) {
        return new Grant<>(
                format.nothing,
                Optional.of(WatchedFiles.describe(format.what, List.of(file), cause)
                        + " Until the file is repaired, it admits nobody, and the node cannot start again."));
    }

    private void reportUnknownContent(String cause) {
        report(Optional.of(cause + " Until then, changes of the " + format.what + " have no effect."));
    }

    private void report(Optional<String> next) {
        if (next.equals(problem)) {
            return;
        }
        problem = next;
        if (next.isPresent()) {
            failures.incrementAndGet();
            LOG.warn("{}", next.get());
        } else {
            LOG.info("The {} in {} are in order again", format.what, file);
        }
    }

    private static byte[] digest(byte[] content) {
        return Digests.sha256().digest(content);
    }
}
