package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.admin.StuckThreads.Work;
import dev.outrigger.internal.admin.ThreadSnapshot.Entry;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SuspectThreadsTest {

    private final StuckThreads threads = new StuckThreads();

    @AfterEach
    void endThreads() {
        threads.close();
    }

    @Test
    void ofTwoThousandDeepThreadsTheGuiltyOnesKeepTheirStacks() {
        ReentrantLock lock = new ReentrantLock();
        threads.start("y-owner", () -> StuckThreads.holding(lock, () -> descend(0, 100, StuckThreads::forever)));
        threads.awaitStuck();
        threads.start("x-blocked", () -> StuckThreads.holding(lock, () -> {}));
        threads.deadlock("z-one", "z-two");
        for (int i = 0; i < 2_000; i++) {
            int path = i;
            threads.start("a-idle-" + i, () -> descend(path, 200, StuckThreads::forever));
        }
        threads.awaitStuck();

        for (int maxBytes : List.of(EvidenceFormat.MIN_BYTES, EvidenceFormat.MAX_BYTES)) {
            SuspectThreads.Result result = SuspectThreads.read(maxBytes);
            List<Entry> kept = result.snapshot().threads();

            assertThat(kept).extracting(Entry::name).startsWith("z-one", "z-two", "y-owner", "x-blocked");
            assertThat(kept.subList(0, 4))
                    .allSatisfy(thread -> assertThat(thread.stack()).anyMatch(call -> call.contains(".holding(")));
            assertThat(kept.size() + result.omitted()).isGreaterThan(2_004);
            assertThat(result.omitted() == 0).isEqualTo(maxBytes == EvidenceFormat.MAX_BYTES);
            assertThat(JsonWriter.object(json -> json.objects("t", kept, ThreadsRoute::write)))
                    .hasSizeLessThanOrEqualTo(maxBytes + "{\"t\":[]}".length());
        }
    }

    @Test
    void aStackSaysThatItIsCutOrRepeated() {
        Work deep = () -> descend(0, 100, StuckThreads::forever);
        threads.start("pool-a", deep);
        threads.start("pool-b", deep);
        threads.awaitStuck();

        List<Entry> pool = SuspectThreads.read(EvidenceFormat.MAX_BYTES).snapshot().threads().stream()
                .filter(thread -> thread.name().matches("pool-[ab]"))
                .toList();

        assertThat(pool.get(0).stack()).hasSize(SuspectThreads.OTHER_FRAMES + 1).endsWith("...");
        assertThat(pool.get(1).stack())
                .containsExactly("the same place as #" + pool.get(0).id());
    }

    /** The bits of the path choose the innermost calls, so that each path has another stack. */
    private static void descend(int path, int depth, Work work) throws InterruptedException {
        if (depth == 0) {
            work.run();
        } else if (depth <= 11 && (path & (1 << (depth - 1))) != 0) {
            detour(path, depth - 1, work);
        } else {
            descend(path, depth - 1, work);
        }
    }

    private static void detour(int path, int depth, Work work) throws InterruptedException {
        descend(path, depth, work);
    }
}
