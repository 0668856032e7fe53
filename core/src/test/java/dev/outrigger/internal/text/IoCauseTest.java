package dev.outrigger.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.outrigger.testing.FreePorts;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLHandshakeException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class IoCauseTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void failuresOfRealFilesAreToldApart(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));

        assertThat(causeOf(() -> Files.readString(directory.resolve("none")))).isEqualTo(IoCause.MISSING);
        assertThat(causeOf(() -> new FileInputStream(directory + "/none").close()))
                .isEqualTo(IoCause.MISSING);
        assertThat(causeOf(() -> Files.readString(directory))).isEqualTo(IoCause.IS_DIRECTORY);
        assertThat(causeOf(() -> Files.readString(file.resolve("below")))).isEqualTo(IoCause.NOT_DIRECTORY);
        assertThat(causeOf(() -> Files.readString(loop))).isEqualTo(IoCause.LINK_LOOP);
        assertThat(causeOf(() -> Files.createFile(directory.resolve("x".repeat(300)))))
                .isEqualTo(IoCause.NAME_TOO_LONG);
        assertThat(causeOf(() -> Files.writeString(Path.of("/dev/full"), "x"))).isEqualTo(IoCause.DISK_FULL);
    }

    @Test
    void aPortWithoutAServerRefuses() {
        assertThat(causeOf(() -> new Socket(InetAddress.getLoopbackAddress(), FreePorts.next()).close()))
                .isEqualTo(IoCause.REFUSED);
    }

    @Test
    void aConnectionThatTimesOutIsNotCalledRefused() {
        assertThat(IoCause.of(new ConnectException("Connection timed out"))).isEqualTo(IoCause.TIMEOUT);
    }

    @Test
    void theInnermostCauseDecides() {
        Throwable handshake = new SSLHandshakeException("PKIX").initCause(new CertificateException());

        assertThat(IoCause.of(new IllegalStateException(handshake))).isEqualTo(IoCause.UNTRUSTED);
    }

    @Test
    void wordsInAPathAreNoCause() {
        assertThat(IoCause.of(new FileSystemException("/data/timed out"))).isEqualTo(IoCause.UNKNOWN);
    }

    @Test
    void anExplanationHasTheFailureItsCauseAndTheRemedy() {
        assertThat(IoCause.DISK_FULL.explain("Cannot write the plan"))
                .isEqualTo("Cannot write the plan: the disk is full. Free space on that disk, or enlarge it.");
    }

    private static IoCause causeOf(ThrowingCallable action) {
        return IoCause.of(catchThrowable(action));
    }
}
