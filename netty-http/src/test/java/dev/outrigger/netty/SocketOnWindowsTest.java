package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.WINDOWS)
class SocketOnWindowsTest {

    @Test
    void aUnixDomainSocketIsRefusedWithTheReason(@TempDir Path directory) {
        assertThatThrownBy(() -> OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .listener(Listener.onUnixSocket(directory.resolve("ops")))
                        .start())
                .isInstanceOf(SidecarStartException.class)
                .hasMessageContaining("Windows has no file modes");
        assertThat(directory).isEmptyDirectory();
    }
}
