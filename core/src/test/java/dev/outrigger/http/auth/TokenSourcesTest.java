package dev.outrigger.http.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.internal.text.SavedAs;
import dev.outrigger.ops.FakeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TokenSourcesTest {

    private static final Principal READER = new Principal("prometheus", Permission.READ);
    private static final Principal WRITER = new Principal("operator", Permission.WRITE);

    @TempDir
    private Path directory;

    private final BearerAuth auth =
            BearerAuth.of("prometheus", "read-me", Permission.READ).and("operator", "write.me==", Permission.WRITE);

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("ops-token"), content);
    }

    private static Optional<Principal> caller(Authenticator auth, String token) {
        return auth.authenticate(FakeRequest.get("/").anonymous().header("Authorization", "Bearer " + token));
    }

    @Test
    void aTokenInTwoSourcesHasTheHigherPermission() {
        BearerAuth both = BearerAuth.of("a", "same", Permission.WRITE).and("b", "same", Permission.READ);
        assertThat(caller(both, "same")).hasValue(new Principal("a", Permission.WRITE));
    }

    @Test
    void aFileCanContainASingleToken() throws IOException {
        assertThat(caller(BearerAuth.fromFile(file("# for people\n\n  secret-1 \r\n")), "secret-1"))
                .hasValue(new Principal("ops-token", Permission.WRITE));
    }

    @Test
    void aFileCanContainSeveralTokensWithNamesAndPermissions() throws IOException {
        BearerAuth fromFile = BearerAuth.fromFile(file("prometheus read r1\noperator\tWrite  w1\noperator write w2"));
        assertThat(caller(fromFile, "r1")).hasValue(READER);
        assertThat(caller(fromFile, "w1")).hasValue(WRITER);
        assertThat(caller(fromFile, "w2")).hasValue(WRITER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "  \n\t\n",
                "# nothing but a comment",
                "canary\ncanary2",
                "a read canary extra",
                "a admin canary",
                "read canary",
                "a read can,ary",
                "bad*name read canary"
            })
    void anEmptyOrMalformedFileIsRejectedAndNotInTheMessage(String content) throws IOException {
        Path file = file(content);
        assertThatThrownBy(() -> BearerAuth.fromFile(file))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("ops-token")
                .hasMessageNotContaining("canary2")
                .hasMessageNotContaining("can,ary")
                .hasMessageNotContaining("canary");
    }

    @ParameterizedTest
    @EnumSource
    void aFileMeansTheSameHoweverItWasSaved(SavedAs form) throws IOException {
        Path file = form.write(directory.resolve("ops-token"), "operator write example-token\nprometheus read r1\n");
        assertThat(caller(BearerAuth.fromFile(file), "example-token")).hasValue(WRITER);
        assertThat(caller(BearerAuth.fromFile(file), "r1")).hasValue(READER);

        assertThat(caller(BearerAuth.fromFile(form.write(file, "alone\n")), "alone"))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operator write example-token # night shift\n",
                "operator write example-token\t#für Jürgen # and others",
                "# für Jürgen\noperator write example-token"
            })
    void aCommentMayEndALineAndBeInLatin1(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("ops-token"), text, ISO_8859_1);
        assertThat(caller(BearerAuth.fromFile(file), "example-token")).hasValue(WRITER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a write canary#rest     | has a malformed token",
                "a write \"canary\"      | has a malformed token",
                "a write #canary         | does not have three words",
                "canary # no token yet   | has a comment after one word",
                "write a canary          | has no permission as its second word",
                "a,b write canary        | has a malformed name",
                "a write canaryü         | has bytes of another encoding"
            })
    void aRefusalNamesLineAndCauseAndNoTokenIsCutShort(String line, String cause) throws IOException {
        Path file = Files.writeString(directory.resolve("ops-token"), "# ours\n" + line, ISO_8859_1);
        assertThatThrownBy(() -> BearerAuth.fromFile(file))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith("Cannot use the tokens in " + file + ". Line 2 " + cause)
                .hasMessageNotContaining("canary");
    }

    @Test
    void aFileThatIsMissingOrNotTextIsRejected() throws IOException {
        assertThatThrownBy(() -> BearerAuth.fromFile(directory.resolve("none")))
                .isInstanceOf(UnusableFileException.class);
        assertThatThrownBy(() -> BearerAuth.fromFile(directory)).isInstanceOf(UnusableFileException.class);
        Path binary = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xfe});
        assertThatThrownBy(() -> BearerAuth.fromFile(binary)).isInstanceOf(UnusableFileException.class);
    }

    @Test
    void anEnvironmentVariableHasTheFormatOfAFile() {
        Map<String, String> environment =
                Map.of("OPS_TOKEN", "secret-1", "OPS_TOKENS", "p read r1\no write w1", "BLANK", " ");
        assertThat(caller(BearerAuth.fromEnvironment("OPS_TOKEN", environment::get), "secret-1"))
                .hasValue(new Principal("OPS_TOKEN", Permission.WRITE));
        assertThat(caller(BearerAuth.fromEnvironment("OPS_TOKENS", environment::get), "r1"))
                .hasValue(new Principal("p", Permission.READ));
        assertThatThrownBy(() -> BearerAuth.fromEnvironment("BLANK", environment::get))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith("Cannot use the tokens in the environment variable BLANK. There is no token.");
        assertThatThrownBy(() -> BearerAuth.fromEnvironment("OUTRIGGER_NOT_SET"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("not set");
    }

    @Test
    void severalSourcesCanBeCombined() throws IOException {
        BearerAuth all = auth.and(BearerAuth.fromFile(file("f read from-file")));
        assertThat(caller(all, "from-file")).isPresent();
        assertThat(caller(all, "read-me")).hasValue(READER);
        assertThat(all.watched()).hasSize(1);
    }

    @Test
    void oneOfTwoAuthenticatorsMustAcceptTheCaller() throws IOException {
        Authenticator either = auth.or(BearerAuth.fromFile(file("f write read-me\ng read other")));
        assertThat(caller(either, "other")).hasValue(new Principal("g", Permission.READ));
        assertThat(caller(either, "read-me")).hasValue(new Principal("f", Permission.WRITE));
        assertThat(caller(either, "write.me==")).hasValue(WRITER);
        assertThat(caller(either, "none")).isEmpty();
        assertThat(either.watched()).hasSize(1);
    }

    @Test
    void noToStringContainsAToken() {
        assertThat(List.of(
                        auth.toString(),
                        BearerToken.of("a", "canary", Permission.READ).toString()))
                .noneMatch(text -> text.contains("canary") || text.contains("read-me"));
    }
}
