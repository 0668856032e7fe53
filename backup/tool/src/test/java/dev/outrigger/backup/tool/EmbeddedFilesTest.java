package dev.outrigger.backup.tool;

import static dev.outrigger.testing.AgeKey.FIRST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.RunningBackups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.ManualClock;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the incremental backup of two small tables, whose piece lists and metadata stand in the manifest. */
@NeedsUnix("DirectoryTables")
class EmbeddedFilesTest extends ToolTestBase {

    private static final String MANIFEST = "b1-cluster-metadata.json";

    private void backUp(UnaryOperator<BackupsBuilder> keys) throws Exception {
        Path data = home.resolve("node/data");
        for (String table : List.of("orders", "users")) {
            Files.writeString(Files.createDirectories(data.resolve(table)).resolve("a.txt"), table);
        }
        String location = backups.directory.toUri().toString();
        DirectoryTables tables =
                DirectoryTables.builder(data, name -> {}, name -> {}).open();
        RunningBackups node = new RunningBackups(
                keys.apply(Backups.builder("node-1", "notes", "1.0", tables, tables, home.resolve("node/state"))
                        .root(location)
                        .policy(BackupPolicy.at(location).incremental(3))),
                new ManualClock(),
                (at, store) -> store);
        try {
            node.ask(Method.POST, "/backup?wait=0", "{\"backup_id\":\"b1\",\"rule\":\"default\"}");
            await().until(() -> Files.exists(backups.directory.resolve(MANIFEST)));
        } finally {
            node.close();
            tables.close();
        }
        assertThat(tree("backups")).noneMatch(file -> file.matches("(shard-0-)?(orders|users)-b1.*"));
    }

    /** Returns the entry of the table {@code orders} in the manifest. */
    private JsonObject orders() throws IOException {
        return JsonReader.object(Files.readAllBytes(backups.directory.resolve(MANIFEST)))
                .objects("tables")
                .getFirst();
    }

    private JsonObject shard() throws IOException {
        return orders().objects("shards").getFirst();
    }

    @Test
    void anEncryptedBackupIsShownVerifiedAndRestored() throws Exception {
        backUp(builder -> builder.signingKey(TestBackups.KEY.getBytes(UTF_8)).encryptTo(FIRST.recipient()));
        Files.writeString(home.resolve("signing"), TestBackups.KEY);
        FIRST.writeTo(home.resolve("identity"));
        String keys = " --signing-key-file signing --identity-file identity";
        List<String> before = tree("backups");

        assertThat(run("show backups b1").succeeded().out())
                .contains("(embedded in the manifest)")
                .doesNotContain(".pieces");
        assertThat(run("verify backups b1 --json").succeeded().json().string("depth"))
                .isEqualTo("stored");
        assertThat(run("verify backups b1" + keys).succeeded().out()).contains("is intact");
        run("restore backups b1 --to data" + keys).succeeded();

        assertThat(home.resolve("data/orders/a.txt")).hasContent("orders");
        assertThat(home.resolve("data/users/a.txt")).hasContent("users");
        assertThat(tree("backups")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corrupt", "missing"})
    void aDamagedPieceIsNamedAndCostsOnlyItsShard(String state) throws Exception {
        backUp(UnaryOperator.identity());
        String piece = new String(Base64.getDecoder().decode(shard().string("content")), UTF_8).split(" ", -1)[0];
        if (state.equals("missing")) {
            Files.delete(backups.directory.resolve(piece));
        } else {
            TestBackups.flipByte(backups.directory.resolve(piece));
        }

        for (String line : List.of("verify backups b1", "extract backups b1 --to out")) {
            assertThat(run(line).failed(ExitCode.DAMAGED, "is damaged: 1 of").out())
                    .contains(state + ": " + shard().string("file"), piece);
        }

        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFileThatHasChangedInTheManifestCostsOnlyItsTable(boolean isList) throws Exception {
        backUp(UnaryOperator.identity());
        JsonObject file = isList ? shard() : orders().object("metadata");
        String content = file.string("content");
        backups.edit(MANIFEST, text -> text.replace(content, "AAAA" + content.substring(4)));

        for (String line : List.of("verify backups b1", "extract backups b1 --to out")) {
            assertThat(run(line).failed(ExitCode.DAMAGED, "is damaged: 1 of").out())
                    .contains("corrupt: " + file.string("file"), "embedded in the manifest");
        }

        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users");
    }
}
