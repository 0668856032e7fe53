package dev.outrigger.backup.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.health.HealthResult;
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
        assertThat(result.message()).hasValue("no backup or restore can start: permission denied in /sys");
        assertThat(result.action()).hasValue("Let the user of this process write to /sys and all that is in it");
    }
}
