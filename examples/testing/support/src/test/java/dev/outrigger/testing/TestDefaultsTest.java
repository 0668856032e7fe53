package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** What holds for every test of the build. */
class TestDefaultsTest {

    @AfterEach
    void clearSetting() {
        System.clearProperty("stress.parser");
    }

    @Test
    void aWaitHasAMinute() {
        AtomicLong limit = new AtomicLong();
        await().conditionEvaluationListener(seen -> limit.set(seen.getElapsedTimeInMS() + seen.getRemainingTimeInMS()))
                .until(() -> true);

        assertThat(limit).hasValue(60_000);
    }

    @Test
    void everyTestHasATimeout() {
        assertThat(System.getProperty(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME)).matches("\\d+s");
    }

    @Test
    void aTestThatHangsFailsAndPrintsTheThreads() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Hanging.class))
                                    .configurationParameter(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME, "100ms")
                                    .build(),
                            results);
        } finally {
            System.setOut(out);
        }

        assertThat(results.getSummary().getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException()).isInstanceOf(TimeoutException.class));
        assertThat(printed.toString(UTF_8)).contains("waitsForever", "\"Finalizer\"");
    }

    /** Surefire does not run static nested classes. */
    static final class Hanging {

        @Test
        void waitsForever() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    void theAwsSdkStaysOnLoopback() {
        assertThat(System.getenv("AWS_EC2_METADATA_DISABLED")).isEqualTo("true");
        assertThat(URI.create(System.getenv("AWS_ENDPOINT_URL"))).hasHost("127.0.0.1");
    }

    @Test
    void aNumberOfRoundsHasAFixedSeed() {
        StressRun run = StressRun.start(StressRun.Kind.PARSER, 2);

        assertThat(run.seed())
                .isEqualTo(StressRun.start(StressRun.Kind.PARSER, 2).seed());
        assertThat(run.continuesAfter(1)).isTrue();
        assertThat(run.continuesAfter(2)).isFalse();
    }

    @Test
    void aLongStressRunExtendsTheTimeout() {
        System.setProperty("stress.parser", "2h");

        assertThat(StressRun.extraTime()).isGreaterThanOrEqualTo(Duration.ofHours(2));
    }

    @Test
    void aMisspeltLengthIsRefused() {
        System.setProperty("stress.parser", "3 minutes");

        assertThatThrownBy(() -> StressRun.start(StressRun.Kind.PARSER, 1))
                .hasMessage("stress.parser: '3 minutes' (expected: a number of rounds, or a time such as 3m)");
    }
}
