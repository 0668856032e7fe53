package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the numbered backups of a node, and runs the command of its init container. A backup whose id begins with {@code auto-} is scheduled. */
abstract class ChoiceTestBase extends ToolTestBase {

    static final String INIT = "restore backups --to data --writer node-1 --if-empty --if-any-backup";

    final Map<String, String> variables = new HashMap<>();

    /** Of the last backup. */
    long sequence;

    Instant time = Instant.parse("2026-01-01T00:00:00Z");
    Optional<RuleName> ruleOfRequests = Optional.empty();

    /** @param tables {@code users} if there are none; one whose name begins with {@code !} has failed */
    final Manifest backup(String id, String... tables) throws Exception {
        backups.description = new TableDescription("", "{\"empty_directories\":[]}", "null", "null");
        List<ManifestTable> written = new ArrayList<>();
        for (String table : tables.length == 0 ? List.of("users") : List.of(tables)) {
            written.add(
                    table.startsWith("!")
                            ? ManifestTable.failed(new TableName(table.substring(1)), "the host has thrown")
                            : backups.table(id, table, List.of(List.of(TestBackups.file("from", id)))));
        }
        index(id);
        time = time.plusSeconds(3_600);
        Optional<RuleName> rule = id.startsWith("auto-") ? Optional.of(new RuleName("default")) : ruleOfRequests;
        boolean isPartial = written.stream().anyMatch(table -> table.error().isPresent());
        return backups.write(new Manifest(
                new BackupId(id),
                time,
                Optional.of(new BackupOrigin(new WriterName(backups.writer), sequence, rule, Optional.empty())),
                new HostProduct(backups.product, "1.0"),
                "token",
                isPartial ? ManifestStatus.PARTIAL : ManifestStatus.COMPLETED,
                new StoreCapabilities(true, false),
                backups.location,
                written,
                Optional.empty(),
                Optional.empty()));
    }

    /** Leaves what a node leaves if it is killed before the manifest. */
    final void unfinished(String id) throws Exception {
        backups.table(id, "users", 1);
        index(id);
        touch(id + "-cluster-inprogress.json");
    }

    private void index(String id) throws IOException {
        sequence++;
        touch(new WriterIndexEntry(new WriterName(backups.writer).encoded(), sequence, new BackupId(id))
                .file()
                .value());
    }

    final void touch(String file) throws IOException {
        Files.writeString(backups.directory.resolve(file), "");
    }

    final void remove(String pattern) throws IOException {
        try (Stream<Path> files = Files.list(backups.directory)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches(pattern)) {
                    Files.delete(file);
                }
            }
        }
    }

    final Run tool(String line) {
        return Run.in(home, variables, false, line.split(" "));
    }

    final Run init() {
        return tool(INIT);
    }

    /** Returns the id of the backup whose data a run has restored, and loses that data again. */
    final String restored(Run run) throws IOException {
        run.succeeded();
        String id = Files.readString(home.resolve("data/users/from"));
        Files.move(home.resolve("data"), Files.createTempDirectory(home, "lost").resolve("data"));
        return id;
    }

    final Run refused(ExitCode code, String... words) {
        Run run = init().failed(code, words);
        assertThat(home.resolve("data/users")).doesNotExist();
        return run;
    }

    /** Runs the command at the end of a message. */
    final Run follow(Run failed) {
        return tool(failed.err().strip().replaceFirst(".*, run: " + BackupTool.NAME + " ", ""));
    }
}
