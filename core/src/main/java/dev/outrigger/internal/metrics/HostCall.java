package dev.outrigger.internal.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * One call into the host's code during a collection: for a source, a family, a part of a registry or an MBean. It may hang or throw, and then
 * costs only its own value.
 *
 * <p>Only {@link #run()} may run code of the host. That also applies to {@code equals} of keys and kinds.
 *
 * @param <T> the type of the value
 */
public interface HostCall<T> {

    /** Returns a call without a fallback. */
    static <T> HostCall<T> of(String name, Object key, Callable<Result<T>> code) {
        return new HostCall<>() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Object key() {
                return key;
            }

            @Override
            public Result<T> run() throws Exception {
                return code.call();
            }
        };
    }

    /** Returns what the log calls it; empty if the whole source depends on it. */
    String name();

    /** Returns what identifies it in its source, in all collections. A call is not made while one with an equal key runs. */
    default Object key() {
        return name();
    }

    /** Returns what it has in common with calls that probably wait for the same lock. */
    default Object kind() {
        return key();
    }

    /** Returns how many calls of its kind may run at a time. Few, so that many MBeans or gauges behind one lock leave threads for the others. */
    default int maxOfKind() {
        return RunningCalls.MAX_OF_KIND;
    }

    /** Returns whether a scraper with this filter may need the value. */
    default boolean isSelectedBy(NameFilter filter) {
        return true;
    }

    /** Returns whether the call is made even after its collection has ended, by a thread that still works on that. */
    default boolean preparesLaterScrapes() {
        return false;
    }

    /**
     * Returns what stands for the value if the time is over before the call has returned. Without it, the call counts as
     * an error, and as one that hangs if it runs. Not asked if the call waits for others that hang.
     *
     * @param running for how long the call has run; null if it has not started
     */
    default Optional<T> ifLate(@Nullable Duration running) {
        return Optional.empty();
    }

    /** Calls the host. */
    Result<T> run() throws Exception;

    /**
     * Returns a call that gets the same values in smaller parts, if there is one.
     *
     * @param hangs whether this call has not returned; otherwise it has thrown
     */
    default Optional<HostCall<T>> fallback(boolean hangs) {
        return Optional.empty();
    }

    /**
     * What a call has returned.
     *
     * @param next calls that follow from it, such as one for each family of a source
     */
    record Result<T>(List<T> values, List<? extends HostCall<T>> next) {

        public static <T> Result<T> of(List<T> values) {
            return new Result<>(values, List.of());
        }

        public static <T> Result<T> continuedBy(List<? extends HostCall<T>> next) {
            return new Result<>(List.of(), next);
        }
    }
}
