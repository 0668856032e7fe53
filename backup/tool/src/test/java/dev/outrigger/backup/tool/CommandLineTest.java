package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest extends ToolTestBase {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "my #1%",
                "./my #1%//",
                "backups/../my #1%/.",
                "~/my #1%",
                "HOME/my #1%/",
                "file://HOME/my%20%231%25//",
                "link/../../my #1%"
            })
    @NeedsUnix("symbolic links")
    void aLocationIsTypedInManyWays(String typed) throws Exception {
        new TestBackups(home.resolve("my #1%")).backup("b1");
        Files.createSymbolicLink(home.resolve("link"), Files.createDirectory(home.resolve("backups/deep")));

        Run list = Run.in(home, "list", typed.replace("HOME", home.toString()), "--json")
                .succeeded();

        assertThat(list.each("backups", "backup_id")).containsExactly("b1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list missing                                 | NOT_FOUND | does not exist
            list backups/b1-cluster-metadata.json        | USAGE     | is a file
            list gs://bucket/prod                        | USAGE     | scheme
            list s3://user:hunter2@bucket                | USAGE     | bucket
            list s3://bucket --s3-endpoint=me:hunter2@s3 | USAGE     | --s3-endpoint
            list my backups                              | USAGE     | quotes
            list backups --signing-key hunter2           | USAGE     | no option --signing-key.
            list backups --signing-key=hunter2           | USAGE     | no option --signing-key.
            list backups --signing-key-file hunter2      | USAGE     | does not exist
            repair backups b1                            | USAGE     | no command repair
            verify backups                               | USAGE     | ID
            extract backups b1                           | USAGE     | --to
            extract backups b1 --to s3://bucket/x        | USAGE     | a URL
            extract backups b1 --to x --shard 1          | USAGE     | needs --table
            extract backups b1 --to x --file a.txt       | USAGE     | needs --table and --shard
            show backups b1 --table order                | NOT_FOUND | orders, users
            show backups b1 --table users --shard 1      | NOT_FOUND | 0 (part-0)
            """)
    void anErrorHasItsCodeAndRemedyAndNoSecret(String line, ExitCode code, String words) throws Exception {
        backups.small("b1");

        Run text = run(line).failed(code, words);
        Run json = run(line + " --json").failed(code, words);

        assertThat(json.json().object("error").string("kind")).isEqualTo(code.label());
        assertThat(text + " " + json).doesNotContain("hunter2");
    }

    @Test
    void helpHasEachExitCode() throws IOException {
        String help = run("--help").succeeded().out();

        for (ExitCode code : ExitCode.values()) {
            assertThat(help).contains(code.meaning());
            if (code != ExitCode.OK && code != ExitCode.CLOSED_PIPE) { // No JSON has these kinds.
                assertThat(help).contains(code.number() + " " + code.label());
            }
        }
        assertThat(run("extract --help").succeeded().out()).contains("--to", "--signing-key-file");
        assertThat(Run.in(home).failed(ExitCode.USAGE, "No command").out()).isEqualTo(help);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"list backups", "show backups b1 --files", "verify backups b1", "extract backups b1 --to out"})
    void helpNamesEachJsonField(String line) throws Exception {
        backups.small("b1");
        String command = line.substring(0, line.indexOf(' '));

        String help = run("--help").succeeded().out()
                + run(command + " --help").succeeded().out();

        assertThat(run(line + " --json").succeeded().json().names())
                .allSatisfy(field -> assertThat(help).containsPattern("\\b" + field + "\\b"));
    }

    @Test
    void helpSaysHowLongADownloadWaitsForTheStore() {
        assertThat(run("--help").succeeded().out()).contains(OutageTracker.MAX_DURATION.toMinutes() + " minutes");
    }

    @Test
    void textFromALocationCannotDriveTheTerminal() throws Exception {
        String name = "a\u001b[2J\u009b\u202e\n";
        backups.writer = name;
        backups.backup("b1", backups.table("b1", name, 1), ManifestTable.failed(new TableName("x"), name));

        for (String line : List.of(
                "list backups",
                "show backups b1 --files",
                "show backups b1 --table y",
                "extract backups b1 --to out")) {
            Run run = run(line);
            assertThat(run.out() + run.err())
                    .contains("a\\u001b[2J\\u009b\\u202e\\u000a")
                    .matches("[ -~\n]*");
        }
        Run json = run("list backups --json");
        assertThat(json.out()).matches("[ -~]*\n");
        assertThat(json.each("backups", "writer")).containsExactly(name);
    }

    @Test
    void onlyATerminalGetsAProgressBar() throws Exception {
        backups.small("b1");

        Run run = Run.in(home, Map.of(), true, "verify", "backups", "b1", "--json");

        assertThat(run.err()).contains("100%").endsWith("   \r").doesNotContain("\n");
        assertThat(run.json().longValue("files")).isEqualTo(6);
        run("verify backups b1").succeeded();
    }

    @Test
    void aClosedPipeEndsQuietlyAndAFullDiskDoesNot() throws Exception {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.isWritable(full));
        backups.small("b1");
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(printTo(closed)).isEqualTo(new Run(141, "", ""));
        try (OutputStream out = Files.newOutputStream(full, StandardOpenOption.WRITE)) {
            printTo(out).failed(ExitCode.TARGET, "The output cannot be written: the disk is full.");
        }
    }

    private Run printTo(OutputStream out) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> arguments = List.of("show", "backups", "b1", "--files");
        int code = BackupTool.run(new Invocation(
                arguments,
                Map.of(),
                home,
                InputStream.nullInputStream(),
                out,
                new PrintStream(err, true, UTF_8),
                false,
                Run.NO_RETRIES));
        return new Run(code, "", err.toString(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"999, 999 B", "1000, 1.0 kB", "999950, 1.0 MB", "2147483648, 2.1 GB", "9223372036854775807, 9.2 EB"})
    void sizesHaveDecimalUnits(long bytes, String text) {
        assertThat(DisplayFormats.size(bytes)).isEqualTo(text);
    }
}
