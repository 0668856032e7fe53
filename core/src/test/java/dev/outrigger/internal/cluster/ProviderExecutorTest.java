package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.ops.ManualLaneExecutor;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ProviderExecutorTest {

    private static final String NO_ANSWER =
            "503 The host's cluster provider does not answer, or the node is too busy to"
                    + " ask it. Try again. If this lasts, take a thread dump with jstack and restart the node.";
    private static final String FAILED =
            "503 The host's cluster provider has failed. Try again. If it keeps failing, the"
                    + " outrigger.cluster log has its error.";

    private final ManualClock clock = new ManualClock();
    private final ManualScheduler loop = new ManualScheduler(clock);
    private final ManualLaneExecutor lane = new ManualLaneExecutor();
    private final ProviderCallTracker callTracker = new ProviderCallTracker(clock, () -> false);
    private final ProviderExecutor providerExecutor = new ProviderExecutor("cluster", callTracker, lane, loop);

    @Test
    void callsRunOneAfterTheOther() {
        CompletionStage<String> first = providerExecutor.submit(() -> "first");
        CompletionStage<String> second = providerExecutor.submit(() -> "second");
        assertThat(lane.tasks.queuedCount()).isEqualTo(1);
        lane.tasks.runNext();
        assertThat(resultOf(first)).isEqualTo("first");
        assertThat(resultOf(second)).isEqualTo("not yet");
        lane.tasks.runNext();
        assertThat(resultOf(second)).isEqualTo("second");
    }

    @Test
    void anOverdueCallIsAnsweredWith503() {
        CompletionStage<String> late = providerExecutor.submit(() -> "late");
        advance(Duration.ofMillis(2_999));
        assertThat(resultOf(late)).isEqualTo("not yet");
        advance(Duration.ofMillis(1));
        assertThat(resultOf(late)).isEqualTo(NO_ANSWER);
    }

    @Test
    void anOverdueCallAddsOneSpareThreadUntilItEnds() {
        providerExecutor.submit(() -> "late");
        CompletionStage<String> waiting = providerExecutor.submit(() -> "waiting");
        advance(Duration.ofSeconds(3));
        assertThat(lane.spareThreads).isEqualTo(1);
        assertThat(resultOf(waiting)).isEqualTo(NO_ANSWER);
        assertThat(resultOf(providerExecutor.submit(() -> "refused"))).isEqualTo(NO_ANSWER);
        advance(Duration.ofSeconds(10));
        assertThat(lane.spareThreads).isEqualTo(1);
        assertThat(lane.tasks.queuedCount()).as("the one that is late").isEqualTo(1);

        lane.tasks.runNext();
        assertThat(lane.spareThreads).isZero();
        CompletionStage<String> next = providerExecutor.submit(() -> "next");
        lane.tasks.runAll();
        assertThat(resultOf(next)).isEqualTo("next");
    }

    @Test
    void aCallThatTimedOutInTheQueueIsNotMade() {
        providerExecutor.submit(() -> {
            advance(Duration.ofSeconds(2));
            return "slow";
        });
        CompletionStage<String> second = providerExecutor.submit(() -> {
            advance(Duration.ofSeconds(2));
            return "slow, too";
        });
        CompletionStage<String> third = providerExecutor.submit(() -> "third");
        lane.tasks.runAll();
        assertThat(resultOf(second)).isEqualTo(NO_ANSWER);
        assertThat(resultOf(third)).isEqualTo(NO_ANSWER);
        assertThat(lane.spareThreads).isZero();
        assertThat(lane.tasks.queuedCount()).isZero();
    }

    @Test
    void theCallsInTheBackgroundDoNotSeeALateCallOfARequest() {
        CompletionStage<String> seen = providerExecutor.submit(() -> {
            clock.advance(Duration.ofSeconds(3));
            return "overdue: " + callTracker.hasOverdueCall();
        });
        lane.tasks.runNext();
        assertThat(resultOf(seen)).isEqualTo("overdue: false");
    }

    @Test
    void anOverdueCallOfOthersBlocksTheProvider() throws Exception {
        String answer = callTracker.call(() -> {
            advance(Duration.ofSeconds(3));
            return resultOf(providerExecutor.submit(() -> "never"));
        });
        assertThat(answer).isEqualTo(NO_ANSWER);
        assertThat(lane.tasks.queuedCount()).isZero();
        providerExecutor.submit(() -> "again");
        assertThat(lane.tasks.queuedCount()).isEqualTo(1);
    }

    @Test
    void anExceptionOfTheHostIsNotSentToClients() {
        CompletionStage<String> failed = providerExecutor.submit(() -> {
            throw new IllegalStateException("the ring is broken");
        });
        CompletionStage<String> worse = providerExecutor.submit(() -> {
            throw new StackOverflowError();
        });
        CompletionStage<String> meant = providerExecutor.submit(() -> {
            throw Problem.notFound("No such type of shards").asException();
        });
        lane.tasks.runAll();
        assertThat(resultOf(failed)).isEqualTo(FAILED);
        assertThat(resultOf(worse)).isEqualTo(FAILED);
        assertThat(resultOf(meant)).isEqualTo("404 No such type of shards");
    }

    @Test
    void aClosedLaneIsAnsweredWith503() {
        lane.tasks.reject(true);
        assertThat(resultOf(providerExecutor.submit(() -> "never"))).isEqualTo(NO_ANSWER);
        lane.tasks.reject(false);
        CompletionStage<String> next = providerExecutor.submit(() -> "next");
        lane.tasks.runAll();
        assertThat(resultOf(next)).isEqualTo("next");
    }

    @Test
    void afterAThreadThatCouldNotStartTheNextCallIsMade() {
        lane.tasks.failOnce();
        assertThat(resultOf(providerExecutor.submit(() -> "never"))).isEqualTo(NO_ANSWER);
        CompletionStage<String> next = providerExecutor.submit(() -> "next");
        lane.tasks.runAll();
        assertThat(resultOf(next)).isEqualTo("next");
    }

    private void advance(Duration duration) {
        clock.advance(duration);
        loop.runDue();
    }

    private static String resultOf(CompletionStage<String> answer) {
        try {
            return answer.toCompletableFuture().getNow("not yet");
        } catch (CompletionException failure) {
            Problem problem = ((ProblemException) failure.getCause()).problem();
            return problem.status() + " " + problem.error();
        }
    }
}
