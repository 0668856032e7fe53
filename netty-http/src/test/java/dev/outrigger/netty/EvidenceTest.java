package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code /admin/evidence} tells about a process that was killed. */
final class EvidenceTest {

    private static final CheckOptions QUICK =
            CheckOptions.liveness().interval(Duration.ofMillis(100)).timeout(Duration.ofMillis(100));

    @TempDir
    private Path directory;

    @Test
    void theNextProcessNamesTheThreadThatHeldTheLock() throws Exception {
        killAfterEvidence(ChildJvm.of(HungNode.class, directory));

        try (OpsSidecar next =
                builder(directory).enable(OptionalRoute.ADMIN_THREADS).start()) {
            assertThat(text(next))
                    .startsWith("Evidence 1 of 1: liveness at ")
                    .containsSubsequence(
                            "Check engine was hung",
                            "0 of them in a deadlock\n\n\"compactor\" #",
                            "HungNode.compact(",
                            " blocked on java.lang.Object@");
            assertThat(SidecarClient.get(next, "/api/v1/status").body())
                    .contains("\"ended\":\"killed\"")
                    .doesNotContain("compactor", "HungNode.compact(");
        }
    }

    @Test
    @Tag("slow")
    void aNodeWithAnAlmostFullHeapStoresItsEvidenceAndLivesOn() throws Exception {
        killAfterEvidence(ChildJvm.of(CrowdedNode.class, directory).options("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"));

        try (OpsSidecar next = builder(directory).enableDiagnostics().start()) {
            assertThat(text(next))
                    .containsPattern("Heap: [56]\\d of 6\\d MiB used")
                    .contains("\"idle-0\"");
        }
    }

    @Test
    @Tag("slow")
    void theBuiltInCheckHasADeadlockStored() {
        killAfterEvidence(ChildJvm.of(DeadlockedNode.class, directory));

        try (OpsSidecar next = builder(directory).enableDiagnostics().start()) {
            assertThat(text(next))
                    .startsWith("Evidence 1 of 1: deadlock at ")
                    .containsSubsequence(
                            "Check outrigger-deadlock was degraded",
                            "2 of them in a deadlock\n\n\"flusher\" #",
                            "DeadlockedNode.cross(",
                            "\"writer\" #");
        }
    }

    @Test
    void theRouteNeedsTheThreadsAndARunFile() {
        try (OpsSidecar withoutThreads = builder(directory).start();
                OpsSidecar withoutFile = OpsSidecar.builder("node-2")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .enableDiagnostics()
                        .start()) {
            assertThat(Http.status(withoutThreads.address().getPort(), "/admin/evidence"))
                    .isEqualTo(404);
            assertThat(Http.status(withoutFile.address().getPort(), "/admin/evidence"))
                    .isEqualTo(404);
        }
    }

    @Test
    void aFailureJustBeforeTheShutdownIsStoredButNoOrderlyEnd() {
        builder(directory)
                .check("engine", QUICK.timeout(Duration.ofMinutes(1)), HealthResult::healthy)
                .start()
                .close();
        assertThat(directory).isDirectoryNotContaining("glob:**evidence*");

        try (OpsSidecar sidecar = builder(directory)
                .check("engine", QUICK, () -> HealthResult.unhealthy("stuck"))
                .start()) {
            await().until(() -> Http.status(sidecar.address().getPort(), "/health") == 503);
        }
        assertThat(directory).isDirectoryContaining("glob:**evidence*");
    }

    private void killAfterEvidence(ChildJvm jvm) {
        try (Running node = Running.start(directory, "node", jvm.command())) {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !node.isAlive() || Files.exists(directory.resolve("outrigger-evidence-1-first.json")));
            assertThat(node.isAlive()).as(node::output).isTrue();
            node.kill();
        }
    }

    private static String text(OpsSidecar sidecar) {
        return Http.get(sidecar.address().getPort(), "/admin/evidence", "Accept", "text/plain")
                .body();
    }

    private static OpsSidecarBuilder builder(Path directory) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .runFile(directory);
    }

    /** A node whose check waits for a lock that another thread never gives back. */
    static final class HungNode {

        private static final Object ENGINE = new Object();

        private HungNode() {}

        public static void main(String[] args) throws InterruptedException {
            CountDownLatch locked = new CountDownLatch(1);
            new Thread(() -> compact(locked), "compactor").start();
            locked.await();
            CheckOptions options = QUICK.timeout(Duration.ofMillis(500));
            builder(Path.of(args[0])).check("engine", options, HungNode::check).start();
        }

        private static void compact(CountDownLatch locked) {
            synchronized (ENGINE) {
                locked.countDown();
                new Semaphore(0).acquireUninterruptibly();
            }
        }

        private static HealthResult check() {
            synchronized (ENGINE) {
                return HealthResult.healthy();
            }
        }
    }

    /** A node with a deadlock that none of its own checks notices. */
    static final class DeadlockedNode {

        private DeadlockedNode() {}

        public static void main(String[] args) {
            Object log = new Object();
            Object table = new Object();
            Phaser bothHold = new Phaser(2);
            new Thread(() -> cross(log, table, bothHold), "flusher").start();
            new Thread(() -> cross(table, log, bothHold), "writer").start();
            builder(Path.of(args[0])).start();
        }

        private static void cross(Object mine, Object other, Phaser bothHold) {
            synchronized (mine) {
                bothHold.arriveAndAwaitAdvance();
                synchronized (other) {
                    bothHold.forceTermination();
                }
            }
        }
    }

    /** A node whose stacks together need more than the heap that is left. */
    static final class CrowdedNode {

        private static final int FREE_BYTES = 6 << 20;
        private static final List<byte[]> LEAK = new ArrayList<>();

        private CrowdedNode() {}

        public static void main(String[] args) throws InterruptedException {
            AtomicBoolean full = new AtomicBoolean();
            builder(Path.of(args[0]))
                    .check(
                            "engine",
                            QUICK.timeout(Duration.ofMinutes(1)),
                            () -> full.get() ? HealthResult.unhealthy("slow") : HealthResult.healthy())
                    .start();
            CountDownLatch deep = new CountDownLatch(2_000);
            for (int i = 0; i < 2_000; i++) {
                new Thread(() -> descend(200, deep), "idle-" + i).start();
            }
            deep.await();
            System.gc();
            Runtime heap = Runtime.getRuntime();
            long room = heap.maxMemory() - heap.totalMemory() + heap.freeMemory() - FREE_BYTES;
            while (LEAK.size() < room / 4096) {
                LEAK.add(new byte[4096 - 32]);
            }
            full.set(true);
        }

        private static void descend(int depth, CountDownLatch deep) {
            if (depth > 0) {
                descend(depth - 1, deep);
            } else {
                deep.countDown();
                new Semaphore(0).acquireUninterruptibly();
            }
        }
    }
}
