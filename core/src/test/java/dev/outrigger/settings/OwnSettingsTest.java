package dev.outrigger.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of a host beside those of the library. */
class OwnSettingsTest {

    private static final List<String> OWN = List.of("table-*-size");

    @Test
    void theEarlierSourceWinsAndAnErrorNamesTheSource(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("node.properties"), "port=1\ntable-old-users-size=2\ntable-b-size=x\n");

        Settings settings = Settings.fromEnvironment(Map.of("OUTRIGGER_TABLE_OLD_USERS_SIZE", "3"), OWN)
                .withFallback(Settings.fromFile(file, OWN));

        assertThat(settings.names()).containsExactly("port", "table-b-size", "table-old-users-size");
        assertThat(settings.value(Setting.PORT)).hasValue("1");
        assertThat(settings.read("table-old-users-size", "a number", Integer::parseInt))
                .hasValue(3);
        assertThat(settings.read("table-c-size", "a number", Integer::parseInt)).isEmpty();
        assertThatThrownBy(() -> settings.read("table-b-size", "a number", Integer::parseInt))
                .hasMessage(file + ", line 3: table-b-size: 'x' (expected: a number)");
    }

    @Test
    void aMistypedNameGivesTheSimilarOneOfTheHost() {
        assertThatThrownBy(() -> Settings.fromEnvironment(Map.of("OUTRIGGER_TABLE_users_SIZE", "1"), OWN))
                .hasMessageEndingWith("Did you mean OUTRIGGER_TABLE_USERS_SIZE?");
        assertThatThrownBy(() -> Settings.of(Map.of("table-user_events-size", "1"), OWN))
                .hasMessageEndingWith("Did you mean table-user-events-size?");
        assertThatThrownBy(() -> Settings.of(Map.of("table-a-sise", "1"), OWN))
                .hasMessageEndingWith("Did you mean table-*-size?");
    }

    @Test
    void aNameOfTheHostKeepsItsMeaningInEachSpelling() {
        List<String> own = List.of("outrigger-port", "address", "table-*-size");

        Settings settings = Settings.of(Map.of("OUTRIGGER_PORT", "a", "ADDRESS", "b", "TABLE_USERS_SIZE", "c"), own);

        assertThat(settings.names()).containsExactly("address", "outrigger-port", "table-users-size");
        assertThat(settings.value(Setting.PORT)).isEmpty();
        assertThat(settings.value(Setting.ADDRESS)).isEmpty();
        assertThat(Settings.fromEnvironment(Map.of("OUTRIGGER_PORT", "1"), own).value(Setting.PORT))
                .hasValue("1");
    }

    @Test
    void aStarDoesNotStandForThePrefix() {
        Map<String, String> texts = Map.of("OUTRIGGER_PORT", "1", "OUTRIGGER_DATA_PORT", "2", "outrigger-port", "3");

        assertThat(Settings.of(texts, List.of("*-port")).names())
                .containsExactly("data-port", "outrigger-port", "port");
    }

    @Test
    void aNameThatTheLibraryHasTooBelongsToTheHost() {
        Settings settings = Settings.of(Map.of()).withFallback(Settings.of(Map.of("port", "COM1"), List.of("port")));

        assertThat(settings.value(Setting.PORT)).isEmpty();
        assertThat(settings.read("port", "a device", text -> text)).hasValue("COM1");
    }
}
