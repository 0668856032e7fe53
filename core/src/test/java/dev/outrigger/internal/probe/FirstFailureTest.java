package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.OtherProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The JVM does not repeat a failed static initialiser. So if the first failure of a check came with a lack of memory, the monitor once
 * could publish no failure any more, even when there was memory again.
 */
@Tag("integration")
class FirstFailureTest {

    @Test
    void aFailureIsReportedEvenIfNoFurtherClassCanBeInitialised() throws Exception {
        Path classes = Path.of(HealthRoutes.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assertThat(OtherProcess.errorOf(NodeWithoutFurtherClasses.class, classes))
                .isEmpty();
    }
}
