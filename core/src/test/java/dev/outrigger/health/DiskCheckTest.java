package dev.outrigger.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCheckTest {

    /** Below what any volume has on which tests can run. */
    private static final double TINY_RATIO = 1e-12;

    @TempDir
    private Path directory;

    @Test
    void aVolumeBelowTheHostsLimitFailsAndIsNamed() throws IOException {
        HealthResult result =
                DiskCheck.of(directory).minFreeBytes(Long.MAX_VALUE).check();

        assertThat(result.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.message().orElseThrow()).startsWith("The volume of " + directory + " has only ");
        assertThat(result.details())
                .containsEntry("path", directory.toString())
                .containsKeys("free_bytes", "size_bytes");
        assertThat(result.action().orElseThrow()).startsWith("Free space");
    }

    @Test
    void aVolumeMustMeetEachLimitThatIsSet() throws IOException {
        Files.write(directory.resolve("file"), new byte[1 << 16]);
        DiskCheck lenient = DiskCheck.of(directory).minFreeBytes(1).minFreeRatio(TINY_RATIO);

        assertThat(lenient.check()).isEqualTo(HealthResult.healthy());
        assertThat(lenient.minFreeBytes(Long.MAX_VALUE).check().status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(lenient.minFreeRatio(1 - TINY_RATIO).check().status()).isEqualTo(HealthStatus.UNHEALTHY);
    }

    @Test
    void aPathNeedNotExistAndMayVanish() throws IOException {
        Path data = directory.resolve("not/yet");
        DiskCheck check = DiskCheck.of(data).minFreeBytes(1);

        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        Files.createDirectories(data);
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        Files.delete(data);
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        Files.delete(directory.resolve("not"));
        Files.createFile(directory.resolve("not"));
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void aPercentageOrZeroIsRefused() {
        DiskCheck check = DiskCheck.of(directory);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> check.minFreeRatio(10))
                .withMessage("minFreeRatio: 10.0 (expected: > 0 and < 1, such as 0.1)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check.minFreeBytes(0))
                .withMessageStartingWith("minFreeBytes: 0");
    }
}
