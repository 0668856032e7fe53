package dev.outrigger.http.auth;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.internal.text.SavedAs;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a change of a token file does to its tokens. */
final class TokenRevocationTest {

    private static final String BOTH = "prometheus read kept\noperator write old\n";

    @TempDir
    private Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private BearerAuth auth;

    private Path file() {
        return directory.resolve("tokens");
    }

    private void start(String content) throws IOException {
        auth = BearerAuth.fromFile(Files.writeString(file(), content), nanos::get);
    }

    private AccessFile<?> watched() {
        return (AccessFile<?>) auth.watched().get(0);
    }

    private void read() {
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        watched().refresh();
    }

    private void readTwice() {
        read();
        read();
    }

    private void save(String content) throws IOException {
        Files.writeString(file(), content);
        readTwice();
    }

    private Optional<Permission> permission(String token) {
        return auth.authenticate(FakeRequest.get("/").anonymous().header("Authorization", "Bearer " + token))
                .map(Principal::permission);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "# operator write old\n", "two words", "operator write\n", "operator old\n"})
    void theLastTokenStopsWorkingAtTheSecondRead(String content) throws IOException {
        start("operator write old\n");
        Files.writeString(file(), content);

        read();
        assertThat(permission("old")).isPresent();
        assertThat(watched().isStale()).isFalse();

        readTwice();
        assertThat(permission("old")).isEmpty();
        assertThat(permission("")).isEmpty();
        assertThat(watched().problem().orElseThrow()).contains(file().toString(), "admits nobody");
        assertThat(watched().failures()).isEqualTo(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theTokensOfAPipeStay() throws Exception {
        Process writer = new ProcessBuilder(
                        "sh", "-c", "mkfifo \"$0\" && echo 'operator write old' > \"$0\"", file().toString())
                .start();
        await().until(() -> Files.exists(file()));
        auth = BearerAuth.fromFile(file(), nanos::get);
        assertThat(writer.waitFor()).isZero();
        Files.delete(file());

        readTwice();

        assertThat(permission("old")).isPresent();
    }

    @Test
    void aMissingFileAdmitsNobodyUntilItIsBack() throws IOException {
        start(BOTH);
        Files.delete(file());
        read();
        assertThat(permission("old")).isPresent();
        read();
        assertThat(permission("old")).isEmpty();
        assertThat(watched().problem().orElseThrow()).contains("does not exist");

        save(BOTH);
        assertThat(permission("old")).isPresent();
        assertThat(watched().isStale()).isFalse();
        assertThat(watched().failures()).isEqualTo(1);
    }

    @Test
    void readsThatAreLessThanFiveSecondsApartDecideNothing() throws IOException {
        start(BOTH);
        Files.writeString(file(), "");
        read();
        nanos.addAndGet(Duration.ofMillis(4999).toNanos());
        watched().refresh();
        assertThat(permission("old")).isPresent();

        nanos.addAndGet(Duration.ofMillis(1).toNanos());
        watched().refresh();
        assertThat(permission("old")).isEmpty();
    }

    @Test
    void aFileThatIsBeingWrittenLocksNobodyOutAndLetsNobodyIn() throws IOException {
        start(BOTH);
        Files.delete(file());
        read();
        for (String part : new String[] {"", "prometheus", "prometheus read k", BOTH, "", BOTH}) {
            Files.writeString(file(), part);
            read();
            assertThat(permission("kept")).hasValue(Permission.READ);
            assertThat(permission("prometheus")).isEmpty();
            assertThat(permission("k")).isEmpty();
        }
        assertThat(watched().failures()).isZero();
    }

    @Test
    void aFileThatNeverSettlesIsReported() throws IOException {
        start(BOTH);
        for (int i = 0; i < 10; i++) {
            Files.writeString(file(), "# version " + i + "\nprometheus read kept\n");
            read();
        }
        assertThat(watched().problem().orElseThrow()).contains("another content at each read");

        read();
        assertThat(permission("old")).isEmpty();
        assertThat(watched().problem()).isEmpty();
    }

    @Test
    void anotherErrorOfReadingKeepsTheLastValue() throws IOException {
        start(BOTH);
        Files.delete(file());
        Files.createDirectory(file());
        readTwice();
        assertThat(permission("old")).isPresent();
        assertThat(watched().problem().orElseThrow()).contains("changes of the tokens have no effect");

        Files.delete(file());
        Files.writeString(file(), BOTH);
        read();
        assertThat(watched().problem()).isEmpty();
    }

    @Test
    void anErrorOfReadingBringsNoTokenBack() throws IOException {
        start(BOTH);
        save("");
        Files.write(file(), new byte[1024 * 1024 + 1]);
        readTwice();
        assertThat(permission("old")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void theGoodLinesCountAndTheOthersAreReported(SavedAs form) throws IOException {
        start(BOTH);
        form.write(file(), "prometheus read kept\noperator write\nnight write new\nday wirte canary\n");
        readTwice();

        assertThat(permission("old")).isEmpty();
        assertThat(permission("canary")).isEmpty();
        assertThat(permission("kept")).hasValue(Permission.READ);
        assertThat(permission("new")).hasValue(Permission.WRITE);
        assertThat(watched().problem().orElseThrow())
                .contains("Line 2 does not have three words", "Line 4 has no permission")
                .doesNotContain("canary");
    }

    @Test
    void aNodeStartsWithTheGoodLinesThatItRanWith() throws IOException {
        start("prometheus read kept\n" + "bad line\n".repeat(100));

        assertThat(permission("kept")).isPresent();
        assertThat(watched().problem().orElseThrow())
                .contains("Line 4 ", "100 entries")
                .doesNotContain("Line 5 ");
    }

    @Test
    void aVariableMustHaveNoBadLine() {
        assertThatThrownBy(() -> BearerAuth.fromEnvironment("TOKENS", name -> "prometheus read kept\nbad line"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("Line 2 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prometheus read kept\noperator",
                "operator\nwrite old",
                "operator\nother",
                "operator\nnot,a,token",
                "operator # write old"
            })
    void aLoneWordBesideAnotherEntryOrABadLineIsNoToken(String content) throws IOException {
        start(BOTH);
        save(content);

        assertThat(permission("operator")).isEmpty();
        assertThat(permission("old")).isEmpty();
        assertThat(watched().isStale()).isTrue();
    }

    @Test
    void aSingleTokenIsReplacedByAnother() throws IOException {
        start("old");
        save("# since today\nnew\n");

        assertThat(permission("old")).isEmpty();
        assertThat(permission("new")).hasValue(Permission.WRITE);
    }

    /** The kubelet links each key to {@code ..data/KEY}, and replaces the link {@code ..data}. */
    @Test
    @NeedsUnix("symbolic links")
    void aSecretOfKubernetesIsFollowedUntilItsKeyIsGone() throws IOException {
        Path first = Files.writeString(newVersion("1").resolve("tokens"), "old");
        auth = BearerAuth.fromFile(Files.createSymbolicLink(file(), Path.of("..data/tokens")), nanos::get);

        Path second = Files.writeString(newVersion("2").resolve("tokens"), "new");
        Files.setLastModifiedTime(second, Files.getLastModifiedTime(first));
        readTwice();
        assertThat(permission("old")).isEmpty();
        assertThat(permission("new")).isPresent();

        newVersion("3");
        readTwice();
        assertThat(permission("new")).isEmpty();
    }

    private Path newVersion(String name) throws IOException {
        Path version = Files.createDirectory(directory.resolve(".." + name));
        Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), version.getFileName());
        Files.move(link, directory.resolve("..data"), ATOMIC_MOVE);
        return version;
    }
}
