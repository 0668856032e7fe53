package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** A store that stops answering at a certain request, until a test ends that. Safe for use by many threads. */
final class Outage implements Hook {

    private final Operation first;
    private final String prefix;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final AtomicInteger failures = new AtomicInteger();

    private volatile boolean hasEnded;

    /** Begins with the first operation of a kind for a name with a prefix. */
    Outage(Operation first, String prefix) {
        this.first = first;
        this.prefix = prefix;
    }

    /** Waits until a job says that it waits in place, and returns it. */
    static JsonObject awaitWaiting(Supplier<JsonObject> job) {
        JsonObject found = Awaitility.await().until(job::get, now -> isWaiting(now) || hasLeftItsAttempt(now));
        assertThat(found.string("state"))
                .as("%s", found.optionalString("last_error"))
                .isEqualTo("running");
        return found;
    }

    private static boolean hasLeftItsAttempt(JsonObject job) {
        return job.optionalString("finished_at").isPresent()
                || job.optionalString("last_error").isPresent();
    }

    static boolean isWaiting(JsonObject job) {
        return job.string("state").equals("running")
                && job.object("progress").optionalString("phase").orElse("").startsWith("waits for the store");
    }

    @Override
    public void before(Operation operation, String name) throws IOException {
        if (operation == first && name.startsWith(prefix)) {
            hasBegun.set(true);
        }
        if (hasBegun.get() && !hasEnded) {
            failures.incrementAndGet();
            throw new StoreException(StoreException.Kind.WAIT, "no answer");
        }
    }

    int failures() {
        return failures.get();
    }

    void end() {
        hasEnded = true;
    }
}
