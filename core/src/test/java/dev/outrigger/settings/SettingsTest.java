package dev.outrigger.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.InvalidValueException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    @TempDir
    private Path directory;

    @Test
    void theErrorOfAParserIsRepeatedIfItSaysWhatIsExpected() {
        Settings settings = Settings.of(Map.of("host-names", "a,b", "port", "b"));
        Consumer<String> forOperators = text -> {
            throw new InvalidValueException("b", "c");
        };
        Consumer<String> forProgrammers = Integer::parseInt;
        Consumer<String> ofAHost = text -> {
            throw new IllegalArgumentException("b (expected: c)");
        };

        assertThatThrownBy(() -> settings.ifSet(Setting.HOST_NAMES, forOperators))
                .hasMessageEndingWith("commas); b (expected: c)");
        assertThatThrownBy(() -> settings.ifSet(Setting.HOST_NAMES, ofAHost))
                .hasMessageEndingWith("commas); b (expected: c)");
        assertThatThrownBy(() -> settings.ifSet(Setting.HOST_NAMES, forProgrammers))
                .hasMessageEndingWith("commas)");
        assertThatThrownBy(() -> settings.ifSet(Setting.PORT, forOperators)).hasMessageEndingWith("65535)");
    }

    @Test
    void aMapAFileAndTheEnvironmentHaveTheSameSettings() throws Exception {
        Path file = Files.writeString(directory.resolve("node.properties"), "# ours\ntoken-file = /run/tokens\n");

        assertThat(List.of(
                        Settings.of(Map.of("token-file", "/run/tokens")),
                        Settings.fromFile(file),
                        Settings.fromEnvironment(Map.of("OUTRIGGER_TOKEN_FILE", "/run/tokens", "HOME", "/root"))))
                .allSatisfy(settings -> {
                    assertThat(settings.value(Setting.TOKEN_FILE)).contains("/run/tokens");
                    assertThat(settings.value(Setting.PORT)).isEmpty();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "prot, port",
        "Prot, port",
        "allowed-adresses, allowed-addresses",
        "tokenfile, token-file",
        "bakup-at, backup-at",
        "backup-keep-dayly, backup-keep-daily"
    })
    void aLikelyTypingErrorGetsTheNameThatWasMeant(String name, String meant) {
        assertThatThrownBy(() -> Settings.of(Map.of(name, "1")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("The setting '" + name + "' is unknown. Did you mean " + meant + "?");
    }

    @ParameterizedTest
    @CsvSource({"''", "colour", "backup-keep-hourly"})
    void aNameLikeNoOtherGetsNoSuggestion(String name) {
        assertThatThrownBy(() -> Settings.of(Map.of(name, "1")))
                .hasMessageEndingWith("Remove it, or look up the right name in the reference of the settings.");
    }

    @Test
    void anUnknownVariableIsAnErrorToo() {
        assertThatThrownBy(() -> Settings.fromEnvironment(Map.of("OUTRIGGER_BACKUP_ROOT", "/b")))
                .hasMessage("The setting 'OUTRIGGER_BACKUP_ROOT' is unknown. Did you mean OUTRIGGER_BACKUP_ROOTS?");
    }

    @Test
    void theVariablesOfAKubernetesServiceWithOurNameAreNoSettings() {
        Settings settings = Settings.fromEnvironment(Map.of(
                "OUTRIGGER_SERVICE_HOST", "10.0.0.7",
                "OUTRIGGER_SERVICE_PORT_HTTP", "8080",
                "OUTRIGGER_PORT", "tcp://10.0.0.7:8080",
                "OUTRIGGER_PORT_8080_TCP_PROTO", "tcp"));

        assertThat(settings.value(Setting.PORT)).isEmpty();
    }

    @Test
    void aBadValueIsNamedAsTheOperatorKnowsIt() {
        Settings settings =
                Settings.fromEnvironment(Map.of("OUTRIGGER_PORT", "http", "OUTRIGGER_ALLOWED_ADDRESSES", ""));

        assertThatThrownBy(() -> settings.ifSet(Setting.PORT, Integer::parseInt))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("OUTRIGGER_PORT: 'http' (expected: 0 to 65535)");
        assertThatThrownBy(() -> settings.ifListed(Setting.ALLOWED_ADDRESSES, ranges -> {}))
                .hasMessage(
                        "OUTRIGGER_ALLOWED_ADDRESSES: '' (expected: addresses or ranges such as 10.0.0.0/8, separated"
                                + " by commas)");
    }

    @Test
    void aListIsSeparatedByCommas() {
        List<String> names = new ArrayList<>();
        Settings.of(Map.of("host-names", " a.example, b.example ")).ifListed(Setting.HOST_NAMES, names::addAll);
        assertThat(names).containsExactly("a.example", "b.example");
    }

    @Test
    void aMissingFileIsAnError() {
        Path missing = directory.resolve("none");
        assertThatThrownBy(() -> Settings.fromFile(missing))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("Cannot read the settings file " + missing
                        + ": it does not exist. Check the path, and that its volume is mounted.");
    }
}
