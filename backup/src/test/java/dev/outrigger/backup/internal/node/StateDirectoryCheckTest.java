package dev.outrigger.backup.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateDirectoryCheckTest {

    /** Nobody may create files there, not even root. */
    private static final Path FORBIDDEN = Path.of("/sys");

    @Test
    void lackOfPermissionIsNoLackOfSpace() throws IOException {
        assumeTrue(Files.isDirectory(FORBIDDEN));
        assumeFalse(Files.getFileStore(FORBIDDEN).isReadOnly());

        HealthResult result = new StateDirectoryCheck(FORBIDDEN, List::of, () -> {}).check();
        assertThat(result.message())
                .hasValue(
                        "No backup or restore can start, since the state directory /sys cannot be written: permission is denied.");
        assertThat(result.action()).hasValue(IoCause.DENIED.remedy());
    }
}
