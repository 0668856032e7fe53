package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what the releases have written, as the README beside the samples describes it. */
class ReleasedBackupsTest extends ToolTestBase {

    static List<Path> releases() throws IOException {
        try (Stream<Path> all = Files.list(RELEASES)) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theBackupsOfKvNodeAreListedVerifiedAndExtracted(Path release) throws Exception {
        unpack(release.resolve("kv.tar.gz"));

        assertThat(run("list var/backups/kv --json").succeeded().each("backups", "backup_id"))
                .containsExactly("tuesday", "monday");
        run("verify var/backups/kv monday").succeeded();
        run("extract var/backups/kv tuesday --to out").succeeded();

        assertThat(tree("out").stream().filter(path -> !path.endsWith("metadata.json")))
                .contains("lower/0/CURRENT")
                .containsExactlyInAnyOrderElementsOf(
                        run("show var/backups/kv tuesday --files --json").succeeded().json().objects("files").stream()
                                .map(file -> file.string("table") + "/" + file.longValue("shard") + "/"
                                        + file.string("path"))
                                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"incremental", "encrypted-incremental"})
    void eachFileOfTheFirstIncrementalBackupsIsExtractedAlone(String sample) throws Exception {
        unpack(RELEASES.resolve("114be704/series.tar.gz"));
        String extract = "extract var/backups/" + sample + " tuesday --signing-key-file var/lib/keys/signing.key"
                + " --identity-file var/lib/keys/offline.key";
        run(extract + " --to all").succeeded();
        List<String> paths = tree("all/orders/0").stream()
                .filter(path -> Files.isRegularFile(home.resolve("all/orders/0").resolve(path)))
                .toList();

        assertThat(paths).hasSizeGreaterThan(1);
        for (String path : paths) {
            String to = "one-" + paths.indexOf(path);
            Run.in(
                            home,
                            Stream.concat(
                                            Stream.of((extract + " --table orders --shard 0 --to " + to).split(" ")),
                                            Stream.of("--file", path))
                                    .toArray(String[]::new))
                    .succeeded();
            Path whole = home.resolve("all/orders/0").resolve(path);
            assertThat(home.resolve(to).resolve(whole.getFileName())).hasSameBinaryContentAs(whole);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theSignedBackupGivesWhatTheReleaseHasRestoredAndAFlippedByteIsNamed(Path release) throws Exception {
        unpack(release.resolve("notes.tar.gz"));
        Files.writeString(home.resolve("key"), "fixture-signing-key-of-32-bytes!");

        assertThat(run("list var/backups/notes --signing-key-file key --json")
                        .succeeded()
                        .each("backups", "signature"))
                .containsExactly("valid");
        run("verify var/backups/notes signed --signing-key-file key").succeeded();
        run("extract var/backups/notes signed --signing-key-file key --to out").succeeded();
        // Only shards 0 and 1 are staged. The kill may have left a part of the next one.
        assertThat(tree("var/lib/notes/staging"))
                .filteredOn(path -> path.matches(".*/[01]/\\w+\\.(txt|bin)"))
                .hasSize(4)
                .allSatisfy(staged -> assertThat(home.resolve("out" + staged.substring(staged.indexOf('/'))))
                        .hasSameBinaryContentAs(home.resolve("var/lib/notes/staging/" + staged)));

        TestBackups.flipByte(home.resolve("var/backups/notes/shard-2-notes-signed.tar.zst"));
        assertThat(run("verify var/backups/notes signed")
                        .failed(ExitCode.DAMAGED, "1 of 5 files")
                        .out())
                .startsWith("corrupt: shard-2-notes-signed.tar.zst (table notes, shard 2): ");
    }
}
