package dev.outrigger.example.guards;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTables.TableAction;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.json.JsonObject;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskId;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the guides about backups as they are printed, and checks what their pages promise. */
@Tag("documents")
@NeedsUnix("DirectoryTables, and forcing a directory to the disk")
class BackupGuidesTest {

    private static final TableName TABLE = new TableName("to do/soon");
    private static final RestoreId RESTORE = new RestoreId("restore-1");
    private static final Map<String, PageExample> GUIDES = new HashMap<>();

    @TempDir
    Path directory;

    private String location;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        for (String guide : List.of("directories", "backup-source", "schedule", "encryption", "own-jobs")) {
            GUIDES.put(guide, PageExample.compile("docs/guides/" + guide + ".md", classes.resolve(guide)));
        }
    }

    @AfterAll
    static void close() throws IOException {
        for (PageExample guide : GUIDES.values()) {
            guide.close();
        }
    }

    @BeforeEach
    void createLocation() throws IOException {
        location = fileUrl(Files.createDirectory(directory.resolve("backups")));
    }

    @Test
    void aDirectoryIsClosedForItsBackupAndForItsRestore() throws Exception {
        Path data = directory.resolve("data");
        Path file = Files.createDirectories(data.resolve("users")).resolve("rows");
        Files.writeString(file, "Ada");
        List<String> actions = new CopyOnWriteArrayList<>();
        TableAction close = table -> actions.add("close " + table.value());
        TableAction open = table -> actions.add("open " + table.value());
        try (Started sidecar = new Started(
                call("directories", OpsSidecar.class, "NodeWithDirectories.start", data, close, open, location, 0))) {
            backUp(sidecar.client(), "first", "");
            Files.writeString(file, "Bob");
            restore(sidecar.client(), "first");
        }
        assertThat(file).hasContent("Ada");
        assertThat(actions).containsExactly("close data", "open data", "close data", "open data");
    }

    @Test
    void garbageIsCollectedAlthoughTheNodeHasStoppedBeforeTheJobBegan() throws Exception {
        Notes notes = Notes.open(directory.resolve("data"));
        Path trash = directory.resolve("trash");
        Path segments = Files.createDirectories(trash.resolve("users"));
        Files.writeString(segments.resolve("1.sst"), "Ada");
        String addTo = "GarbageCollection.addTo";
        TaskId job;
        try (Backups stopped = call("own-jobs", BackupsBuilder.class, addTo, notes.builder(location), trash)
                .open()) {
            job = call("own-jobs", TaskId.class, "GarbageCollection.collectLater", stopped, "users");
        }
        assertThat(segments).exists();

        try (Started sidecar = start(call("own-jobs", BackupsBuilder.class, addTo, notes.builder(location), trash))) {
            assertThat(sidecar.client().awaitEnd(job.value()).string("state")).isEqualTo("completed");
        }
        assertThat(segments).doesNotExist();
    }

    @Test
    void aDirectoryThatDoesNotOpenKeepsTheNodeUnreadyUntilItDoes() throws Exception {
        Path data = directory.resolve("data");
        Files.writeString(Files.createDirectories(data.resolve("users")).resolve("rows"), "Ada");
        AtomicBoolean failing = new AtomicBoolean();
        TableAction close = table -> {};
        TableAction open = table -> {
            if (failing.get()) {
                throw new IOException("Address already in use");
            }
        };
        try (Started sidecar = new Started(
                call("directories", OpsSidecar.class, "NodeWithDirectories.start", data, close, open, location, 0))) {
            AdminClient client = sidecar.client();
            backUp(client, "first", "");
            failing.set(true);
            client.send("POST", "/api/v1/backup", request("second", ""));

            assertThat(client.get("/ready").statusCode()).isEqualTo(503);
            assertThat(client.get("/api/v1/status").body())
                    .contains("gate:backup-tables", "A backup has closed table data", "Restore the table only if");
            String overwrite = request("first", ",\"restore_mode\":\"overwrite\"");
            assertThat(client.send("POST", "/api/v1/restore", overwrite).statusCode())
                    .isEqualTo(202);
            await().until(() -> client.get("/api/v1/jobs?type=restore").body().contains("has closed table data"));
            failing.set(false);
            await().until(() -> client.get("/ready").statusCode() == 200);
        }
    }

    @Test
    void theRecipesAreThoseThatTheRealEnginesAreTestedWith() throws IOException {
        Path sources =
                ProjectFiles.file("examples/hosts/engines/src/test/java/dev/outrigger/example/hosts/Recipes.java");
        String tested = Files.readString(sources)
                + Files.readString(sources.resolveSibling("EngineGuard.java"))
                        .indent(4)
                        .replaceAll("(?m)^ +$", "");
        assertThat(PageExample.blocks("docs/guides/directories.md"))
                .filteredOn(block -> !PageExample.isSourceFile(block))
                .hasSize(7)
                .allSatisfy(
                        recipe -> assertThat(tested).contains(recipe.indent(4).replaceAll("(?m)^ +$", "")));
    }

    @Test
    void aStoreOfItsOwnIsBackedUpProvenAndRestored() throws Exception {
        Notes notes = Notes.open(directory.resolve("data"));
        notes.add("milk");
        notes.add("crème");
        try (Started sidecar = notes.start(location)) {
            AdminClient client = sidecar.client();
            backUp(client, "first", "");
            notes.add("bread");

            JsonObject proof = client.complete("POST", "/api/v1/backups/first/prove", request("first", ""));
            assertThat(proof.string("proven_by")).isEqualTo("restore");
            assertThat(proof.longValue("compared_shards")).isOne();
            HttpResponse<String> withoutMode = client.send("POST", "/api/v1/restore", request("first", ""));
            assertThat(withoutMode.statusCode()).isEqualTo(409);
            assertThat(notes.read()).containsExactly("milk", "crème", "bread");

            restore(client, "first");
        }
        assertThat(notes.read()).containsExactly("milk", "crème");
        assertThat(notes.data().resolve("snapshots")).isEmptyDirectory();
        assertThat(notes.data().resolve("staging")).isEmptyDirectory();
    }

    @Test
    void aSnapshotOfThatStoreHasNoLaterWrite() throws Exception {
        Notes notes = Notes.open(directory.resolve("data"));
        notes.add("milk");
        try (TableSnapshot snapshot = notes.source().snapshot(TABLE).orElseThrow()) {
            notes.add("bread");
            try (InputStream in =
                    snapshot.shards().get(0).files().get(0).opener().open()) {
                assertThat(in).hasContent("\nmilk\n");
            }
        }
    }

    @Test
    void aCommitThatIsRepeatedAfterACrashKeepsLaterWrites() throws Exception {
        Notes before = Notes.open(directory.resolve("data"));
        before.add("old");
        assertThatThrownBy(() -> before.target().commit(before.stage("milk", false)))
                .isInstanceOf(TableExistsException.class);
        assertThat(before.target().isInPlace(RESTORE, TABLE)).isFalse();
        StagedTable staged = before.stage("milk", true);
        before.target().commit(staged);
        before.add("bread");

        Notes after = Notes.open(before.data());
        assertThat(after.target().isInPlace(RESTORE, TABLE)).isTrue();
        after.target().commit(staged);
        after.target().drop(RESTORE, TABLE);
        after.target().drop(RESTORE, TABLE);
        after.target().abort(RESTORE, TABLE);
        assertThat(after.read()).containsExactly("milk", "bread");
    }

    @Test
    void aCommitThatACrashHasStoppedBeforeItsRenameIsRepeated() throws Exception {
        Notes before = Notes.open(directory.resolve("data"));
        before.add("old");
        StagedTable staged = before.stage("milk", true);
        Path next = staged.shards().get(0).directory().resolveSibling("next");
        Files.writeString(next, RESTORE.value() + "\na longer note that was half writ");

        Notes after = Notes.open(before.data());
        assertThat(after.target().isInPlace(RESTORE, TABLE)).isFalse();
        assertThat(after.read()).containsExactly("old");
        after.target().commit(staged);
        assertThat(after.read()).containsExactly("milk");
    }

    @Test
    void theNextStartRemovesWhatACrashHasLeftInThatStore() throws Exception {
        Notes before = Notes.open(directory.resolve("data"));
        before.add("old");
        before.stage("milk", true);
        assertThat(before.source().snapshot(TABLE)).isPresent();

        Notes after = Notes.open(before.data());
        after.start(location).close();
        assertThat(after.data().resolve("snapshots")).isEmptyDirectory();
        assertThat(after.data().resolve("staging")).isEmptyDirectory();
        assertThat(after.read()).containsExactly("old");
    }

    @Test
    void theScheduleWaitsForTheNightAndSurvivesARestart() throws Exception {
        Notes notes = Notes.open(directory.resolve("data"));
        notes.add("milk");
        Instant begin = Instant.parse("2026-11-23T12:00:00Z");
        try (Started sidecar = start(scheduled(notes).clock(() -> begin))) {
            assertThat(sidecar.client().json("/api/v1/backups").string("next_backup_local"))
                    .isEqualTo("2026-11-24 02:00:00 Europe/Berlin");
        }
        try (Started sidecar = start(scheduled(notes).clock(() -> begin.plus(Duration.ofDays(1))))) {
            JsonObject backup = await().until(
                            () -> sidecar.client().json("/api/v1/backups").objects("backups"),
                            found -> !found.isEmpty())
                    .get(0);
            assertThat(backup.string("backup_id")).startsWith("auto-");
            assertThat(backup.string("retention")).contains("backup-keep-daily=7 (2026-11-24)");
        }
    }

    @Test
    void aFileOfSettingsAloneMakesSignedEncryptedIncrementalBackups() throws Exception {
        Programs.path("age");
        Path keys = Files.createDirectory(directory.resolve("keys"));
        PageCommands.of("docs/guides/encryption.md", keys).follow("Make the keys");
        String lines = Files.readString(LibrarySources.ROOT.resolve("docs/guides/schedule.md"))
                .replaceFirst("(?s).*```properties\n(.*?)```.*", "$1")
                .replace("/var/backups/node", directory.resolve("backups").toString())
                .replace("/etc/node", keys.toString());
        Notes notes = Notes.open(directory.resolve("data"));
        notes.add("milk");
        List<JsonObject> backups = List.of();
        for (int night = 0; night <= 2; night++) {
            int made = night;
            try (Started sidecar = startWith(notes, lines, night)) {
                backups = await().until(
                                () -> sidecar.client().json("/api/v1/backups").objects("backups"),
                                found -> found.size() == made);
            }
        }
        String id = backups.get(0).string("backup_id");
        assertThat(backups.get(0).string("series")).isEqualTo(backups.get(1).string("series"));
        assertThat(backups.get(0).optionalBoolean("encrypted")).contains(true);

        notes.add("eggs");
        // A node with a signing key restores only signed backups.
        try (Started sidecar = startWith(
                notes, lines + "backup-paused=true\nbackup-identity-file=" + keys.resolve("offline.key"), 3)) {
            assertThat(sidecar.client().json("/api/v1/status").string("message"))
                    .startsWith("Backups are paused");
            restore(sidecar.client(), id);
        }
        assertThat(notes.read()).containsExactly("milk");
    }

    private Started startWith(Notes notes, String settings, int day) throws IOException {
        Instant now = Instant.parse("2026-11-23T12:00:00Z").plus(Duration.ofDays(day));
        return start(Backups.builder("node-1", "notes", "1.0", notes.source(), notes.target(), directory.resolve("ops"))
                .clock(() -> now)
                .settings(Settings.fromFile(Files.writeString(directory.resolve("node.properties"), settings))));
    }

    @Test
    void aMemberBacksUpTheShardThatAnotherLeads() throws Exception {
        Notes follower = Notes.open(directory.resolve("n1"));
        Notes leader = Notes.open(directory.resolve("n2"));
        leader.add("milk");
        Map<NodeAddress, URI> members = new ConcurrentHashMap<>();
        PlanStore plans = new SharedPlans();
        try (Started first = startMember(follower, members, plans);
                Started second = startMember(leader, members, plans)) {
            backUp(first.client(), "first", "");
            assertThat(second.client().jobs())
                    .extracting(job -> job.string("type"))
                    .contains("backup-shards");
        }
    }

    @Test
    @Tag("slow")
    void anotherSigningKeyHidesOlderBackupsAndStopsTheRuleOfTheSameWriter() throws Exception {
        Notes notes = Notes.open(directory.resolve("data"));
        notes.add("milk");
        String rule = ",\"rule\":\"default\"";
        try (Started sidecar = start(signed(notes, "old"))) {
            backUp(sidecar.client(), "deleted", rule);
            backUp(sidecar.client(), "old", rule);
            assertThat(afterCleanup(sidecar.client())).containsOnlyKeys("old");
        }
        try (Started sidecar = start(signed(notes, "new"))) {
            AdminClient client = sidecar.client();
            HttpResponse<String> refused = client.send("POST", "/api/v1/restore", request("old", ""));
            assertThat(refused.statusCode()).isEqualTo(422);
            assertThat(refused.body()).contains("does not fit this node's key");
            backUp(client, "a", rule);
            backUp(client, "b", rule);
            assertThat(afterCleanup(client))
                    .isEqualTo(Map.of("deleted", "corrupt", "old", "corrupt", "a", "completed", "b", "completed"));
        }
        try (Started sidecar = start(notes.builder(location))) {
            restore(sidecar.client(), "old");
        }
        try (Started sidecar = start(signed(notes, "new").writer("second"))) {
            AdminClient client = sidecar.client();
            backUp(client, "c", rule);
            backUp(client, "d", rule);
            assertThat(afterCleanup(client)).containsOnlyKeys("deleted", "old", "a", "b", "d");
            for (String id : List.of("deleted", "old")) {
                client.complete("DELETE", "/api/v1/backups/" + id + "?last=true&location=" + location, "");
            }
            assertThat(client.backups(location)).containsOnlyKeys("a", "b", "d");
        }
    }

    @Test
    void theCommandsOfTheGuideMakeKeysAndRecoverAnEncryptedShard() throws Exception {
        Programs.path("age");
        Path keys = Files.createDirectory(directory.resolve("keys"));
        PageCommands guide = PageCommands.of("docs/guides/encryption.md", keys);
        guide.follow("Make the keys");
        Path data = directory.resolve("data");
        Path rows =
                Files.writeString(Files.createDirectories(data.resolve("users")).resolve("rows"), "Ada");
        DirectoryTables tables =
                DirectoryTables.builder(data, table -> {}, table -> {}).open();
        BackupsBuilder plain = Backups.builder("node-1", "notes", "1.0", tables, tables, directory.resolve("ops"))
                .root(location);

        try (Started sidecar =
                start(call("encryption", BackupsBuilder.class, "EncryptedBackups.encrypt", plain, keys))) {
            backUp(sidecar.client(), "monday", "");
            Files.writeString(rows, "Bob");
            restore(sidecar.client(), "monday");
        }
        PageCommands recovery = PageCommands.of("docs/reference/backup-tool.md", keys);
        recovery.set("AT", directory.resolve("backups"));
        recovery.follow("A full backup");

        assertThat(rows).hasContent("Ada");
        assertThat(keys.resolve("shard-0/rows")).hasContent("Ada");
        assertThat(keys.resolve("users.json")).content().contains("\"name\":\"users\"");
        assertThat(guide.remaining()).isEmpty();
    }

    private BackupsBuilder signed(Notes notes, String key) {
        return notes.builder(location)
                .signingKey(key.repeat(8).getBytes(UTF_8))
                .policy(BackupPolicy.at(location).keepLast(1));
    }

    private Map<String, String> afterCleanup(AdminClient client) {
        client.complete("POST", "/api/v1/gc", "{\"location\":\"" + location + "\"}");
        return client.backups(location);
    }

    private BackupsBuilder scheduled(Notes notes) throws Exception {
        return call("schedule", BackupsBuilder.class, "ScheduledBackups.schedule", notes.builder(location), location);
    }

    private Started startMember(Notes notes, Map<NodeAddress, URI> members, PlanStore plans) throws Exception {
        ShardPlacement placement = new TwoReplicas(new NodeAddress(notes.name()), members);
        Supplier<SecretValue> token = () -> SecretValue.of(AdminClient.TOKEN);
        BackupsBuilder alone = notes.builder(location);
        Started sidecar = start(call(
                "backup-source", BackupsBuilder.class, "ClusterTopology.inCluster", alone, placement, token, plans));
        members.put(
                placement.self(),
                URI.create("http://127.0.0.1:" + sidecar.client().port()));
        return sidecar;
    }

    private static Started start(BackupsBuilder backups) throws IOException {
        return new Started(OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                .install(backups.open())
                .start());
    }

    private void backUp(AdminClient client, String id, String moreFields) {
        HttpResponse<String> answer = client.send("POST", "/api/v1/backup", request(id, moreFields));
        assertThat(AdminClient.successful(answer).optionalString("status"))
                .as(answer.body())
                .hasValue("completed");
    }

    private void restore(AdminClient client, String id) {
        JsonObject result = client.complete("POST", "/api/v1/restore", request(id, ",\"restore_mode\":\"overwrite\""));
        assertThat(result.string("status")).isEqualTo("completed");
    }

    private String request(String id, String moreFields) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + location + "\"" + moreFields + "}";
    }

    private static <T> T call(String guide, Class<T> result, String method, Object... arguments) throws Exception {
        return GUIDES.get(guide).call(result, method, arguments);
    }

    /** A sidecar that closes without the drain delay. */
    private record Started(OpsSidecar sidecar) implements AutoCloseable {

        AdminClient client() {
            return new AdminClient(sidecar.address().getPort());
        }

        @Override
        public void close() {
            sidecar.close(Duration.ZERO);
        }
    }

    /** The store of the guides, with one table. */
    private record Notes(Path data, BackupSource source, RestoreTarget target) {

        static Notes open(Path data) throws Exception {
            BackupSource store = call("backup-source", BackupSource.class, "NoteStore.open", data);
            return new Notes(data, store, call("backup-source", RestoreTarget.class, "NoteTarget.open", data, store));
        }

        String name() {
            return data.getFileName().toString();
        }

        Started start(String root) throws Exception {
            return new Started(
                    call("backup-source", OpsSidecar.class, "NoteStore.startSidecar", source, target, root, 0));
        }

        BackupsBuilder builder(String root) {
            return Backups.builder(name(), "notes", "1.0", source, target, data.resolve("ops"))
                    .root(root);
        }

        void add(String note) throws ReflectiveOperationException {
            Method add = source.getClass().getDeclaredMethod("add", TableName.class, String.class);
            add.setAccessible(true);
            add.invoke(source, TABLE, note);
        }

        List<String> read() throws IOException {
            Path file = data.resolve("tables").resolve(TABLE.encoded());
            return Files.exists(file)
                    ? Files.readAllLines(file).stream().skip(1).toList()
                    : List.of();
        }

        StagedTable stage(String note, boolean replaces) throws Exception {
            Path shard = target.stage(RESTORE, TABLE, 0);
            Files.writeString(shard.resolve("notes.txt"), "\n" + note + "\n");
            List<StagedTable.StagedShard> shards = List.of(new StagedTable.StagedShard(ShardDescription.of(0), shard));
            return new StagedTable(RESTORE, TABLE, replaces, TableDescription.NONE, shards);
        }
    }

    /** Places one shard on all members, and lets {@code n2} lead it. */
    private record TwoReplicas(NodeAddress self, Map<NodeAddress, URI> members) implements ShardPlacement {

        @Override
        public List<TableName> tables() {
            return List.of(TABLE);
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return Set.of(0);
        }

        @Override
        public Optional<NodeAddress> leader(TableName table, int shard) {
            return Optional.of(new NodeAddress("n2"));
        }

        @Override
        public Set<NodeAddress> replicas(TableName table, int shard) {
            return Set.copyOf(members.keySet());
        }
    }
}
