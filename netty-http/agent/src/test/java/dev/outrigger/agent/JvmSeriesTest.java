package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmSeriesTest {

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private static OpsSidecar serve(MetricsSource source) {
        return OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .metrics(source)
                .start();
    }

    private static String scrape(OpsSidecar sidecar) throws IOException {
        return Answer.of(sidecar.address().getPort(), "/metrics").body();
    }

    private static Set<String> namesTypesAndLabels(String metrics) {
        Set<String> series = new TreeSet<>();
        String type = "";
        for (String line : metrics.lines().toList()) {
            if (line.startsWith("# TYPE")) {
                type = line.substring(line.lastIndexOf(' '));
            } else if (line.startsWith("jvm_") || line.startsWith("process_")) {
                series.add(line.replaceFirst("[{ ].*", "")
                        + type
                        + LABEL.matcher(line)
                                .results()
                                .map(label -> " " + label.group(1))
                                .collect(Collectors.joining()));
            }
        }
        return series;
    }

    @ParameterizedTest
    @CsvSource({"false, 1.0.1", "true, 0.20.0"})
    @EnabledOnOs(OS.LINUX)
    void namesTypesAndLabelsAreThoseOfTheExporter(boolean namesOf020, String version) throws IOException {
        List<String> lines = Files.readAllLines(
                ProjectFiles.file("netty-http/agent/src/test/resources/jvm-series/" + version + ".txt"));
        try (OpsSidecar sidecar = serve(JvmSeries.source(namesOf020))) {
            ManagementFactory.getMemoryMXBean().gc();

            await().untilAsserted(() -> assertThat(namesTypesAndLabels(scrape(sidecar)))
                    .containsExactlyInAnyOrderElementsOf(lines.subList(1, lines.size())));
        }
    }

    @Test
    void deadlocksAreSearchedForOnceAMinute() throws Exception {
        AtomicLong nanos = new AtomicLong();
        List<Thread> threads = new ArrayList<>();
        try (OpsSidecar sidecar = serve(JvmSeries.source(false, nanos::get))) {
            assertThat(scrape(sidecar)).containsPattern("\njvm_threads_deadlocked 0");
            Lock first = new ReentrantLock();
            Lock second = new ReentrantLock();
            CountDownLatch bothHoldOne = new CountDownLatch(2);
            threads.add(lockBoth(first, second, bothHoldOne));
            threads.add(lockBoth(second, first, bothHoldOne));
            await().until(() -> ManagementFactory.getThreadMXBean().findDeadlockedThreads() != null);

            nanos.set(JvmSeries.DEADLOCK_SEARCH_INTERVAL.toNanos() - 1);
            assertThat(scrape(sidecar)).containsPattern("\njvm_threads_deadlocked 0");
            nanos.incrementAndGet();
            assertThat(scrape(sidecar)).containsPattern("\njvm_threads_deadlocked 2");
        } finally {
            threads.forEach(Thread::interrupt);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    private static Thread lockBoth(Lock first, Lock second, CountDownLatch bothHoldOne) {
        Thread thread = new Thread(() -> {
            first.lock();
            try {
                bothHoldOne.countDown();
                bothHoldOne.await();
                second.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        thread.start();
        return thread;
    }

    @Test
    void theAllocationsOfAPoolAreTheSumOfItsGrowth() {
        MemoryPoolAllocations allocations = new MemoryPoolAllocations();
        for (long used : new long[] {100, 10, 50, 70}) {
            allocations.observe("eden", new MemoryUsage(0, used, used, -1));
        }
        allocations.observe("unused", new MemoryUsage(0, 0, 0, -1));

        assertThat(allocations.collect().getDataPoints())
                .singleElement()
                .satisfies(eden -> assertThat(eden.getValue()).isEqualTo(160));
    }
}
