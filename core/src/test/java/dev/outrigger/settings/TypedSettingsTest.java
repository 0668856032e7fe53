package dev.outrigger.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.SavedAs;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as people type and save them. */
class TypedSettingsTest {

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger.files", Level.WARN);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void aFileMeansTheSameHoweverItWasSaved(SavedAs form) throws IOException {
        Settings settings =
                Settings.fromFile(form.write(file(), "port=9100\n# für\ntoken-file=/jürgen/\\\n  tokens\n"));

        assertThat(settings.value(Setting.PORT)).contains("9100");
        assertThat(settings.value(Setting.TOKEN_FILE)).contains("/jürgen/tokens");
        assertThat(log.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"# Port für die Überwachung\nport=9100\n", "port=9100 # für\n", "! é\\\nport=9100"})
    void aCommentMayBeInLatin1(String text) throws IOException {
        assertThat(Settings.fromFile(Files.writeString(file(), text, ISO_8859_1))
                        .value(Setting.PORT))
                .contains("9100");
    }

    @Test
    void filesWithMarksCanBeJoined() throws IOException {
        assertThat(read("\ufeffaddress=::1\n\ufeffport=9100\n").value(Setting.PORT))
                .contains("9100");
    }

    @Test
    void aValueInAnotherEncodingIsRefusedWithItsLine() throws IOException {
        Files.writeString(file(), "port=1\ntoken-file=/jürgen\n", ISO_8859_1);
        assertThatThrownBy(() -> Settings.fromFile(file()))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith(file() + ", line 2: The line has bytes of another encoding");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, 1", "x-UTF-16LE-BOM, 1", "UTF-16BE, 1", "UTF-16LE, 2"})
    void aFileInUtf16IsRefusedWithHowToSaveIt(Charset charset, int line) throws IOException {
        Files.writeString(file(), "# ours\r\nport=1\r\ntoken-file=C:\\tokens\r\n", charset);

        assertThatThrownBy(() -> Settings.fromFile(file()))
                .hasMessage(
                        file() + ", line " + line
                                + ": The line has bytes of another encoding, such as UTF-16 or Latin-1. Save the file as UTF-8.");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aHugeFileIsRefused() {
        assertThatThrownBy(() -> read("#".repeat((1 << 20) + 1)))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContainingAll(file().toString(), "larger than 1 MiB");
    }

    @Test
    void ofTwoLinesTheLastCountsWithAWarning() throws IOException {
        Settings settings = read("allowed-addresses=127.0.0.1\nallowed-addresses=10.0.0.0/8\n");

        assertThat(settings.value(Setting.ALLOWED_ADDRESSES)).contains("10.0.0.0/8");
        assertThat(log.lines())
                .containsExactly("WARN " + file()
                        + ": allowed-addresses is in lines 1 and 2. The last one counts. Remove the other.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C:\\node\\tokens.txt",
                "c:\\users\\Jürgen K\\tokens.txt",
                "\\\\server\\share\\tokens.txt",
                ".\\conf\\tokens.txt",
                "..\\tokens.txt"
            })
    void aWindowsPathKeepsItsBackslashes(String path) throws IOException {
        assertThat(read("token-file=" + path).value(Setting.TOKEN_FILE)).contains(path);
        assertThat(read("token-file = \"" + path + "\"").value(Setting.TOKEN_FILE))
                .contains(path);
        assertThat(log.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "token-file=C:\\\\node\\\\tokens.txt",
                "token-file=C\\:\\\\my\\ node\\\\t\\u00f6kens.txt",
                "token-file=\\\\\\\\server\\\\share\\\\tokens.txt",
                "token-file=C:\\\\node\\\\\\\n  tokens.txt",
                "token-file=/run/a\\\\\nport=1",
                "token-file=/run/\\\n  #1",
                "token-file=/run/tokens #2",
                "token-file=/run/o'brien/it's",
                "token-file=/run/tokens\r\n\\\r\n",
                "\\\n\ntoken-file=/run/tokens",
                "token-file : /run/tokens\\",
                "\\\n\ttoken-\\\n file /run/tokens"
            })
    void aPropertiesFileKeepsItsMeaning(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));

        assertThat(read(text).value(Setting.TOKEN_FILE)).contains(properties.getProperty("token-file"));
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aBackslashElsewhereIsAnEscapeWithAWarning() throws IOException {
        assertThat(read("token-file=conf\\keys").value(Setting.TOKEN_FILE)).contains("confkeys");
        assertThat(log.lines())
                .containsExactly("WARN " + file() + ", line 1: A backslash is read as an escape."
                        + " Write / or \\\\ between the parts of a path.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "backup-roots=C:\\backups\\   | The backslash at the end may end the path or continue the line",
                "token-file=conf\\users       | The escape \\u lacks its four hexadecimal digits",
                "backup-roots=/backups # old | The # may begin a comment or belong to the path",
                "backup-roots=/o'neil # old  | The # may begin a comment or belong to the path",
                "backup-roots=\"/a\", /b # old | The # may begin a comment or belong to the path",
                "address=::1 # as in C:\\     | A comment in a continued line"
            })
    void whatIsAmbiguousIsRefusedWithLineAndCause(String line, String cause) {
        assertThatThrownBy(() -> read("# ours\n" + line + "\nport=1\n"))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageStartingWith(file() + ", line 2: " + cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a, \\\n# b, \\\n  c", "a, # ours \\\n  c"})
    void aCommentDoesNotSwallowTheRestOfAList(String value) {
        assertThatThrownBy(() -> read("host-names=" + value).ifListed(Setting.HOST_NAMES, names -> {}))
                .hasMessageStartingWith(file() + ", line 1: A comment in a continued line");
    }

    @Test
    void theLastLineOfAListMayHaveAComment() throws IOException {
        assertThat(read("host-names=a, \\\n  b # ours").value(Setting.HOST_NAMES))
                .contains("a, b");
    }

    @Test
    void theValueOfALineThatDoesNotCountIsNotRefused() throws IOException {
        assertThat(read("backup-roots=/a # old\nbackup-roots=/b").value(Setting.BACKUP_ROOTS))
                .contains("/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"9100\"", "'9100'", "9100 # it's \"ours\"", "\"9100\"\t# ours", " 9100 "})
    void quotesAndACommentAreNoPartOfAValue(String value) throws IOException {
        assertThat(read("port=" + value).value(Setting.PORT)).contains("9100");
    }

    @Test
    void quotesProtectAHashAndWorkInTheEnvironment() throws IOException {
        assertThat(read("backup-roots=\"/a #1\" # ours").value(Setting.BACKUP_ROOTS))
                .contains("/a #1");
        assertThat(Settings.fromEnvironment(Map.of("OUTRIGGER_PORT", "\"9100\""))
                        .value(Setting.PORT))
                .contains("9100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a, b,", "\"a, b\"", "\"a\", \"b\",", "a,\\\n  b , "})
    void aListMayHaveQuotesAndEndWithAComma(String value) throws IOException {
        List<String> names = new ArrayList<>();
        read("host-names=" + value).ifListed(Setting.HOST_NAMES, names::addAll);

        assertThat(names).containsExactly("a", "b");
    }

    @Test
    void aBadValueIsShownWithItsLineAndItsInvisibleCharacters() throws IOException {
        Settings settings = read("\nport=9100\u00a0");

        assertThatThrownBy(() -> settings.ifSet(Setting.PORT, Integer::parseInt))
                .hasMessage(file() + ", line 2: port: '9100<U+00A0>' (expected: 0 to 65535)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s3://key:can/ary@bucket             | s3://…@bucket",
                "s3://key:can@ary@bucket             | s3://…@bucket",
                "file:///a, s3://key:can,ary@bucket  | file:///a, s3://…@bucket",
                "s3://bucket?key=a&secret=can'ary    | s3://bucket?…"
            })
    void aPasswordInALocationIsNotShown(String roots, String shown) {
        Settings settings = Settings.of(Map.of("backup-roots", roots));

        assertThatThrownBy(() -> settings.ifSet(Setting.BACKUP_ROOTS, text -> {
                    throw new IllegalArgumentException();
                }))
                .hasMessageStartingWith("backup-roots: '" + shown + "' ");
    }

    @ParameterizedTest
    @CsvSource({
        "PORT, PORT",
        "Drain_Seconds, DRAIN_SECONDS",
        "drainSeconds, DRAIN_SECONDS",
        "s3Region, S3_REGION",
        "S3Region, S3_REGION",
        "S3_REGION, S3_REGION",
        "outrigger.port, PORT",
        "OUTRIGGER_KEY_FILE, KEY_FILE"
    })
    void aNameMeansWhatItPlainlySays(String name, Setting meant) throws IOException {
        assertThat(read(name + "=20").value(meant)).contains("20");
        assertThat(Settings.of(Map.of(name, "20")).names()).containsExactly(meant.key());
    }

    @Test
    void theRulesForPathsFollowTheSettingAndNotItsSpelling() throws IOException {
        assertThat(read("TOKEN_FILE=/run/tokens #2").value(Setting.TOKEN_FILE)).contains("/run/tokens #2");
        assertThat(read("token.file=C:\\node\\tokens").value(Setting.TOKEN_FILE))
                .contains("C:\\node\\tokens");
        assertThatThrownBy(() -> read("BACKUP_ROOTS=/backups #2")).hasMessageContaining("The # may begin a comment");
    }

    @Test
    void twoSpellingsAreOneSetting() throws IOException {
        assertThat(read("port=1\nPORT=2\n").value(Setting.PORT)).contains("2");
        assertThat(log.lines()).singleElement().asString().contains("port is in lines 1 and 2");
        assertThatThrownBy(() -> Settings.of(Map.of("port", "1", "PORT", "2")))
                .hasMessage("The setting port is given twice, as 'PORT' and as 'port'. Remove one of them.");
    }

    @Test
    void aVariableHasOneSpelling() {
        assertThatThrownBy(() -> Settings.fromEnvironment(Map.of("OUTRIGGER_backup_writer", "a")))
                .hasMessageEndingWith("Did you mean OUTRIGGER_BACKUP_WRITER?");
    }

    @ParameterizedTest
    @CsvSource({"PROT, port", "OUTRIGGER_PROT, port", "outrigger.prot, port", "OUTRIGGER_KEY_FILES, key-file"})
    void theSuggestionIgnoresCaseAndPrefix(String name, String similar) {
        assertThatThrownBy(() -> read(name + "=1"))
                .hasMessage(file() + ", line 1: The setting '" + name + "' is unknown. Did you mean " + similar + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"OUTRIGGER", "OUTRIGGER_METRICS", "OUTRIGGER_HEADLESS", "OUTRIGGER_OPS_2", "OUTRIGGER_PORT"})
    void theVariablesOfAServiceOrALinkAreNoSettings(String name) {
        Settings settings = Settings.fromEnvironment(Map.ofEntries(
                Map.entry(name + "_SERVICE_HOST", "10.0.0.7"),
                Map.entry(name + "_SERVICE_PORT", "8080"),
                Map.entry(name + "_SERVICE_PORT_HTTP_OPS", "8080"),
                Map.entry(name + "_PORT", "tcp://[fd00::7]:8080"),
                Map.entry(name + "_PORT_8080_TCP", "tcp://10.0.0.7:8080"),
                Map.entry(name + "_PORT_8080_TCP_ADDR", "10.0.0.7"),
                Map.entry(name + "_PORT_8080_TCP_PORT", "8080"),
                Map.entry(name + "_PORT_53_UDP_PROTO", "udp"),
                Map.entry(name + "_NAME", "/web/outrigger"),
                Map.entry(name + "_ENV_OUTRIGGER_PORT", "8080"),
                Map.entry("OUTRIGGER_ADDRESS", "::1")));

        assertThat(settings.value(Setting.PORT)).isEmpty();
        assertThat(settings.value(Setting.ADDRESS)).contains("::1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OUTRIGGER_METRICS_PORT", "OUTRIGGER_HOST_NAME", "OUTRIGGER_ENV_FILE"})
    void aVariableThatOnlyResemblesThoseIsRefused(String name) {
        assertThatThrownBy(() -> Settings.fromEnvironment(Map.of(name, "9100")))
                .hasMessageStartingWith("The setting '" + name + "'");
    }

    private Path file() {
        return directory.resolve("node.properties");
    }

    private Settings read(String text) throws IOException {
        return Settings.fromFile(Files.writeString(file(), text));
    }
}
