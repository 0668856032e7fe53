package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.lang.ref.Reference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapUsageReaderTest {

    /** Holds half of its heap, and fails unless a reader without {@link GcInfo} finds that. */
    static final class HalfFull {

        private HalfFull() {}

        public static void main(String[] arguments) {
            HeapUsageReader reader = new HeapUsageReader() {
                @Override
                GcInfo lastOf(GarbageCollectorMXBean collector) {
                    throw new NoClassDefFoundError("Could not initialize class GcInfoCompositeData");
                }
            };
            byte[][] held = new byte[128_000][1_024];
            System.gc();
            assertThat(reader.get().orElseThrow().ratio()).isBetween(0.48, 0.89);
            Reference.reachabilityFence(held);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"G1", "Z"})
    void theHeapIsReadAlthoughALackOfMemoryHasBrokenAClassOfTheJdk(String collector) {
        Running.Outcome outcome = Running.toEnd(
                ChildJvm.of(HalfFull.class)
                        .options("-Xmx256m", "-XX:+Use" + collector + "GC")
                        .command(),
                "");

        assertThat(outcome.code()).as(outcome.output()).isZero();
    }
}
