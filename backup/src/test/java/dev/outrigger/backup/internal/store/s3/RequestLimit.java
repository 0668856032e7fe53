package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.FakeS3.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A token bucket in front of a {@link FakeS3}, which holds the requests of a quarter of a second. Thread-safe. */
public final class RequestLimit implements Function<Call, Optional<Answer>> {

    private final double perSecond;
    private final Answer refusal;
    private final List<Call> served = new ArrayList<>();
    private double tokens;
    private long filledAt = System.nanoTime();
    private int refused;

    public RequestLimit(int perSecond) {
        this(perSecond, Answer.error(503, "SlowDown"));
    }

    public RequestLimit(int perSecond, Answer refusal) {
        this.perSecond = perSecond;
        this.refusal = refusal;
    }

    @Override
    public synchronized Optional<Answer> apply(Call call) {
        long now = System.nanoTime();
        tokens = Math.min(perSecond / 4, tokens + (now - filledAt) / 1e9 * perSecond);
        filledAt = now;
        if (tokens < 1) {
            refused++;
            return Optional.of(refusal);
        }
        tokens--;
        served.add(call);
        return Optional.empty();
    }

    public synchronized List<Call> served() {
        return List.copyOf(served);
    }

    public synchronized int refused() {
        return refused;
    }

    @Override
    public synchronized String toString() {
        Map<String, Long> counts =
                served.stream().collect(Collectors.groupingBy(Call::operation, TreeMap::new, Collectors.counting()));
        return counts + ", " + refused + " refused";
    }
}
