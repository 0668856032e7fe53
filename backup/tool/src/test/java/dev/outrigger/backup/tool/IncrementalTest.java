package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the sample of incremental backups, which the README beside it describes, as directories and as a bucket. */
class IncrementalTest extends ToolTestBase {

    private static final String KEYS = " --signing-key-file keys/signing --identity-file keys/identity";
    private static final String LOG = "a line of the log\n".repeat(80_000);

    private FakeBucket bucket;

    @BeforeEach
    void start() throws IOException {
        unpack(RELEASES.resolve("incremental.tar.gz"));
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        bucket = new FakeBucket(home.resolve("var/backups"));
    }

    @AfterEach
    void stop() {
        bucket.close();
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        assertThat(bucket.methods).as("the tool only reads").isSubsetOf("GET", "HEAD");
    }

    private Run tool(String line) {
        return Run.in(
                home,
                Map.of("AWS_REGION", "eu-west-3"),
                false,
                (line + " --s3-endpoint " + bucket.endpoint()).split(" "));
    }

    private Path directory(String location) {
        return home.resolve(location.replace("s3://", "var/"));
    }

    /** Returns a piece that a deleted backup has written and both others use, relative to the location. */
    private String sharedPiece(String location) throws IOException {
        return Files.readAllLines(directory(location).resolve("shard-0-notes-tuesday.pieces")).stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .filter(name -> name.contains("~deleted~"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"var/backups/notes", "s3://backups/encrypted"})
    void listAndShowTellTheSeriesAndWhatWasAddedWithoutAKey(String at) {
        List<JsonObject> listed =
                tool("list " + at + " --json").succeeded().json().objects("backups");
        JsonObject tuesday = listed.get(0);
        JsonObject monday = listed.get(1);
        String series = monday.string("series");
        String size = DisplayFormats.size(tuesday.longValue("size_bytes"));
        String added = DisplayFormats.size(tuesday.longValue("added_bytes"));

        assertThat(listed).hasSize(2);
        assertThat(tuesday.longValue("added_bytes")).isLessThan(tuesday.longValue("size_bytes"));
        assertThat(tool("list " + at).out())
                .containsPattern("tuesday .* " + size + " +" + added + " +" + series)
                .contains("Unfinished, and so not listed: unfinished", "A copy of the location needs all of them");
        assertThat(tool("show " + at + " tuesday").succeeded().out())
                .containsPattern("Size +" + size)
                .containsPattern("Added +" + added)
                .containsPattern("Series +" + series)
                .contains("shard-0-notes-tuesday.pieces");
    }

    @Test
    void wholeBackupsHaveNoSeries() throws Exception {
        long bytes = backups.small("b1").sizeBytes();

        assertThat(run("list backups").out()).doesNotContain("ADDED", "SERIES", "pieces");
        assertThat(run("list backups --json").out()).contains("\"added_bytes\":" + bytes + ",\"series\":null");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"var/backups/notes", "var/backups/encrypted", "s3://backups/notes", "s3://backups/encrypted"})
    void aBackupIsVerifiedAndExtractedWithoutAnyOther(String at) throws IOException {
        for (String file : List.of("monday-cluster-metadata.json", "shard-0-notes-monday.pieces")) {
            Files.delete(directory(at).resolve(file));
        }
        List<String> before = tree("var");

        assertThat(tool("verify " + at + " tuesday" + KEYS).succeeded().out()).contains("is intact");
        assertThat(tool("show " + at + " tuesday --files --json" + KEYS)
                        .succeeded()
                        .each("files", "path"))
                .containsExactly("log.txt", "note.txt", "note.txt");
        tool("extract " + at + " tuesday --to out" + KEYS).succeeded();
        tool("extract " + at + " tuesday --to one --table notes --shard 0 --file note.txt" + KEYS)
                .succeeded();

        assertThat(Files.readString(home.resolve("out/notes/0/log.txt"))).isEqualTo(LOG);
        assertThat(home.resolve("out/notes/1/note.txt")).hasContent("tuesday");
        assertThat(home.resolve("one/note.txt")).hasContent("tuesday");
        assertThat(tree("var")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"var/backups/encrypted", "s3://backups/encrypted"})
    void withoutTheKeyOnlyTheStoredPiecesAreChecked(String at) throws IOException {
        assertThat(tool("verify " + at + " tuesday --json").succeeded().json().string("depth"))
                .isEqualTo("stored");
        tool("extract " + at + " tuesday --to out").failed(ExitCode.KEY_MISSING, "--identity-file");
        tool("show " + at + " tuesday --files").failed(ExitCode.KEY_MISSING, "--identity-file");

        TestBackups.flipByte(directory(at).resolve(sharedPiece(at)));

        assertThat(tool("verify " + at + " tuesday")
                        .failed(ExitCode.DAMAGED, "is damaged")
                        .out())
                .contains(sharedPiece(at));
    }

    @ParameterizedTest
    @CsvSource({
        "var/backups/notes, corrupt", "var/backups/notes, missing",
        "var/backups/encrypted, corrupt", "var/backups/encrypted, missing",
        "s3://backups/notes, corrupt", "s3://backups/encrypted, missing"
    })
    void aDamagedPieceIsNamedAndCostsOnlyItsShard(String at, String state) throws IOException {
        String piece = sharedPiece(at);
        if (state.equals("missing")) {
            Files.delete(directory(at).resolve(piece));
        } else {
            TestBackups.flipByte(directory(at).resolve(piece));
        }
        List<String> before = tree("var");

        for (String line : List.of("verify %s tuesday", "show %s tuesday --files", "extract %s tuesday --to out")) {
            assertThat(tool(line.formatted(at) + KEYS)
                            .failed(ExitCode.DAMAGED, "is damaged: 1 of")
                            .out())
                    .contains(state + ": shard-0-notes-tuesday.pieces (table notes, shard 0 (part-0)): File " + piece);
        }

        tool("verify " + at + " monday" + KEYS).failed(ExitCode.DAMAGED, "is damaged");
        assertThat(tree("out")).contains("notes~incomplete/1/note.txt").noneMatch(path -> path.contains("/0"));
        assertThat(tree("var")).as("the series is not marked").isEqualTo(before);
    }

    @Test
    void aCopyWithoutThePiecesIsDamaged() throws IOException {
        Files.move(home.resolve("var/backups/notes/pieces"), home.resolve("aside"));

        tool("list var/backups/notes").succeeded();
        assertThat(tool("verify var/backups/notes tuesday --json")
                        .failed(ExitCode.DAMAGED, "is damaged")
                        .each("findings", "state"))
                .containsExactly("missing", "missing");
        assertThat(home.resolve("var/backups/notes/pieces")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"AccessDenied, s3:GetObject", "InvalidObjectState, Thaw"})
    void aPieceThatTheStoreRefusesIsNoDamage(String code, String remedy) throws IOException {
        bucket.refusals.put("notes/" + sharedPiece("s3://backups/notes"), code);

        Run run = tool("verify s3://backups/notes tuesday").failed(ExitCode.STORE, "error: ");

        assertThat(run.out() + run.err()).containsIgnoringCase(remedy);
    }

    @Test
    void piecesAreNotSearchedForBackups() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            Files.createFile(home.resolve("var/backups/notes/pieces/abcdefghijkl~b1~abcdefghijkl-" + i + ".zst"));
        }

        assertThat(tool("list var/backups/notes").succeeded().out()).doesNotContain("below it");
    }

    @Test
    void aLocationThatIsNamedPiecesIsFound() throws Exception {
        new TestBackups(home.resolve("backups/pieces")).small("b1");

        assertThat(run("list backups").succeeded().out()).contains("backups/pieces\n");
    }
}
