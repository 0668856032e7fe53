package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class ChildJvmTest {

    @Test
    void aChildHasTheCompilersOfTheTest() {
        assertThat(output(ChildJvm.of(Child.class))).endsWith("level " + Child.level());
    }

    @Test
    void aChildCanAskForTheOptimizingCompiler() {
        assertThat(output(ChildJvm.of(Child.class).optimizing())).endsWith("level 4");
    }

    private static String output(ChildJvm child) {
        return Running.toEnd(child.command(), "").output().strip();
    }

    static final class Child {

        private Child() {}

        public static void main(String[] arguments) {
            StressRun.print("level " + level());
        }

        static String level() {
            return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("TieredStopAtLevel")
                    .getValue();
        }
    }
}
