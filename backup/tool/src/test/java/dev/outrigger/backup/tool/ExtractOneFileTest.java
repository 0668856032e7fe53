package dev.outrigger.backup.tool;

import static dev.outrigger.testing.AgeKey.FIRST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.RunningBackups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Extracts one file from the signed and encrypted incremental backup of a node, and counts what the bucket sends. */
@NeedsUnix("DirectoryTables")
class ExtractOneFileTest extends ToolTestBase {

    private static final int FILE_BYTES = 1_100_000;
    private static final String KEYS = " --signing-key-file signing --identity-file identity";

    private final List<Path> fetched = new CopyOnWriteArrayList<>();

    private Path table;
    private FakeBucket bucket;

    @BeforeEach
    void backUp() throws Exception {
        table = Files.createDirectories(home.resolve("node/data/notes"));
        Random random = Seeds.newRandom();
        for (int i = 0; i < 10; i++) {
            byte[] content = new byte[FILE_BYTES];
            random.nextBytes(content);
            Files.write(table.resolve(i + ".sst"), content);
        }
        Files.writeString(home.resolve("signing"), TestBackups.KEY);
        FIRST.writeTo(home.resolve("identity"));
        String location = backups.directory.toUri().toString();
        DirectoryTables tables = DirectoryTables.builder(table.getParent(), name -> {}, name -> {})
                .open();
        RunningBackups node = new RunningBackups(
                Backups.builder("node-1", "notes", "1.0", tables, tables, home.resolve("node/state"))
                        .root(location)
                        .policy(BackupPolicy.at(location).incremental(3))
                        .signingKey(TestBackups.KEY.getBytes(UTF_8))
                        .encryptTo(FIRST.recipient()),
                new ManualClock(),
                (at, store) -> store);
        try {
            node.ask(Method.POST, "/backup?wait=0", "{\"backup_id\":\"b1\",\"rule\":\"default\"}");
            await().until(() -> Files.exists(backups.directory.resolve("b1-cluster-metadata.json")));
        } finally {
            node.close();
            tables.close();
        }
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        bucket = new FakeBucket(backups.directory);
        bucket.beforeGet = key -> fetched.add(backups.directory.resolve(key));
    }

    @AfterEach
    void stop() {
        bucket.close();
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
    }

    private Run extract(String options) {
        fetched.clear();
        String line = "extract s3://backups b1 --table notes --shard 0 " + options + KEYS + " --s3-endpoint "
                + bucket.endpoint();
        return Run.in(home, Map.of("AWS_REGION", "eu-west-3"), false, line.split(" "));
    }

    private long fetchedBytes() {
        return fetched.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    @Test
    void aFileCostsLittleMoreThanItsLengthAndAnUnknownOneAlmostNothing() {
        extract("--to one --file 4.sst").succeeded();

        assertThat(home.resolve("one/4.sst")).hasSameBinaryContentAs(table.resolve("4.sst"));
        assertThat(fetchedBytes()).isBetween((long) FILE_BYTES, FILE_BYTES + 20_000L);

        assertThat(extract("--to none --file 4.log").code()).isEqualTo(ExitCode.NOT_FOUND.number());
        assertThat(fetchedBytes()).isLessThan(20_000);
    }

    @Test
    void aDamagedPieceIsNamedAndCostsNoOtherFile() throws IOException {
        extract("--to before --file 4.sst").succeeded();
        Path piece = fetched.stream()
                .filter(file -> file.toFile().length() > FILE_BYTES)
                .findFirst()
                .orElseThrow();
        TestBackups.flipByte(piece);

        Run damaged = extract("--to damaged --file 4.sst");
        assertThat(damaged.code()).isEqualTo(ExitCode.DAMAGED.number());
        assertThat(damaged.out()).contains(piece.getFileName().toString());
        assertThat(home.resolve("damaged")).isEmptyDirectory();
        assertThat(extract("--to all").code()).isEqualTo(ExitCode.DAMAGED.number());

        for (String file : List.of("3.sst", "5.sst")) {
            extract("--to of-" + file + " --file " + file).succeeded();
            assertThat(home.resolve("of-" + file).resolve(file)).hasSameBinaryContentAs(table.resolve(file));
        }
    }
}
