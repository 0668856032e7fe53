package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages a backup in many ways, accidentally or on purpose, and restores it. */
@Tag("integration")
class DamagedBackupTest {

    private static final ObjectName MANIFEST = new ObjectName("b1-cluster-metadata.json");
    private static final ManifestSigner KEY = ManifestSigner.with(SigningKey.of("sixteen bytes...".getBytes(UTF_8)));
    private static final Pattern MEMBER = Pattern.compile("\"(\\w+)\":(\"[^\"]*\"|\\d+|true|false|null|)");

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;
    private RestoreFixture fixture;

    @BeforeEach
    void host() throws IOException {
        fixture = new RestoreFixture(sharedStore, directory.resolve("host"));
    }

    private void backUp(ManifestSigner signer) throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), signer);
    }

    private List<ObjectName> files() throws IOException {
        return new StoredBackup(sharedStore, RestoreFixture.ID)
                .objects().stream().map(StoredObject::name).sorted().toList();
    }

    private byte[] content(ObjectName file) throws IOException {
        return sharedStore.read(file).orElseThrow().readAllBytes();
    }

    /** Restores some tables, or all if none is named. Returns the restored ones. */
    private Set<TableName> run(ManifestSigner signer, TableName... tables) throws Exception {
        RestoreContext context = RestoreFixture.context(fixture.tables, fixture.plans, 1);
        RestoreRequest request = new RestoreRequest(
                RestoreFixture.ID, TestRepository.MEMORY, List.of(tables), RestoreMode.OVERWRITE, Map.of());
        try {
            RestorePlan plan = new RestorePlanner(context, repository(sharedStore, signer), (table, shard) -> true)
                    .plan(RestoreFixture.RESTORE, request, DryRunDepth.METADATA);
            return carryOut(context, plan, signer);
        } catch (RejectedRequestException e) {
            return Set.of();
        }
    }

    private Set<TableName> carryOut(RestoreContext context, RestorePlan plan, ManifestSigner signer) throws Exception {
        fixture.plans.write(RestoreFixture.RESTORE, PlanStore.ABSENT, plan.encode());
        Set<TableName> live = new TreeSet<>();
        for (TableRestoreOutcome table : new SingleNodeRestore(
                        context, RestoreFixture.RESTORE, location -> repository(sharedStore, signer))
                .run(new RecordingControl())) {
            if (table.status().equals("completed")) {
                live.add(table.name());
            }
        }
        fixture.plans.remove(RestoreFixture.RESTORE);
        return live;
    }

    /** Checks that restored tables are as in the backup, and all others as before. Resets all tables afterwards. */
    private void assertRightOrUntouched(String when, Set<TableName> live) throws IOException {
        for (TableName table : List.of(RestoreFixture.ORDERS, RestoreFixture.USERS)) {
            Map<String, String> expected =
                    live.contains(table) ? backup.get(table) : fixture.before.getOrDefault(table, Map.of());
            assertThat(fixture.contents(table)).as("%s: %s", when, table).isEqualTo(expected);
        }
        assertThat(fixture.tables.leftovers()).as(when).isEmpty();
        if (!live.isEmpty()) {
            fixture.tables.remove(RestoreFixture.USERS);
            fixture.tables.put("orders", Map.of("0/log", "old", "2/log", "old"));
        }
    }

    private byte[] flipped(byte[] content, int at, int mask) {
        byte[] damaged = content.clone();
        damaged[at] ^= (byte) mask;
        return damaged;
    }

    @Test
    void anyChangedByteInASignedBackupIsDetected() throws Exception {
        backUp(KEY);
        Random random = new Random(20261101);
        for (ObjectName file : files()) {
            byte[] content = content(file);
            for (int at = 0; at < content.length; at++) {
                sharedStore.replace(file, flipped(content, at, 1 + random.nextInt(255)));
                String when = "byte " + at + " of " + file;
                assertThat(run(KEY, file.value().contains("orders") ? RestoreFixture.ORDERS : RestoreFixture.USERS))
                        .as(when)
                        .isEmpty();
                assertRightOrUntouched(when, Set.of());
            }
            sharedStore.replace(file, content);
        }
        assertThat(run(KEY)).hasSize(2);
    }

    /** Without a key, only texts for people and the retention rule can be changed unnoticed. */
    @Test
    void aChangedByteInAnUnsignedManifestNeverChangesRestoredData() throws Exception {
        backUp(ManifestSigner.NONE);
        byte[] content = content(MANIFEST);
        Set<String> unseen = new TreeSet<>();
        int users = new String(content, ISO_8859_1).indexOf("\"name\":\"users\"");
        for (int at = 0; at < content.length; at++) {
            sharedStore.replace(MANIFEST, flipped(content, at, 1));
            Set<TableName> live = run(ManifestSigner.NONE, RestoreFixture.USERS);
            boolean others = othersFrom(content) <= at && at < users;
            if (!live.isEmpty() && !others) {
                unseen.add(member(content, at));
            }
            assertRightOrUntouched("byte " + at, live);
        }
        assertThat(unseen)
                .containsExactlyInAnyOrder(
                        "format_version",
                        "min_reader_version", // the manifest of an older version
                        "timestamp",
                        "snapshot_at",
                        "writer",
                        "rule",
                        "kv_node_version",
                        "token",
                        "conditional_put",
                        "md5_verified",
                        "backup_location",
                        "error", // its name, with the value null
                        "name of a shard",
                        "node");
    }

    /** Returns where the table starts that is not restored. */
    private static int othersFrom(byte[] content) {
        return new String(content, ISO_8859_1).indexOf("\"name\":\"orders\"");
    }

    private static String member(byte[] content, int at) {
        Matcher member = MEMBER.matcher(new String(content, ISO_8859_1));
        while (member.find()) {
            if (member.start() <= at && at < member.end()) {
                return member.group().startsWith("\"name\":\"part-") ? "name of a shard" : member.group(1);
            }
        }
        return "between members, at " + at;
    }

    @Test
    void aTruncatedOrLongerFileIsDetectedBeforeAndAfterPlanning() throws Exception {
        backUp(KEY);
        RestoreContext context = RestoreFixture.context(fixture.tables, fixture.plans, 1);
        RestorePlan plan = new RestorePlanner(context, repository(sharedStore, KEY), (table, shard) -> true)
                .plan(RestoreFixture.RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        for (ObjectName file : files()) {
            byte[] content = content(file);
            for (int length = 0; length <= content.length + 1; length += length < content.length - 9 ? 97 : 1) {
                if (length != content.length) {
                    String when = file + " with " + length + " bytes";
                    sharedStore.replace(file, Arrays.copyOf(content, length));
                    assertThat(run(KEY)).as(when).isEmpty();
                    assertRightOrUntouched(when, Set.of());
                    Set<TableName> live = carryOut(context, plan, KEY);
                    assertThat(live).as(when).hasSizeLessThan(2);
                    assertRightOrUntouched(when, live);
                }
            }
            sharedStore.replace(file, content);
        }
    }

    @Test
    void aMissingFileIsDetectedBeforeAndAfterPlanningAndAnExtraFileIsIgnored() throws Exception {
        backUp(KEY);
        sharedStore.putIfAbsent(new ObjectName("shard-2-orders-b1.tar.zst"), "nobody's".getBytes(UTF_8));
        sharedStore.putIfAbsent(new ObjectName("other-b1-metadata.json"), "nobody's".getBytes(UTF_8));
        RestoreContext context = RestoreFixture.context(fixture.tables, fixture.plans, 1);
        RestorePlan plan = new RestorePlanner(context, repository(sharedStore, KEY), (table, shard) -> true)
                .plan(RestoreFixture.RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        for (ObjectName file : files()) {
            byte[] content = content(file);
            sharedStore.delete(file);
            boolean needed = !new String(content, ISO_8859_1).equals("nobody's");
            assertThat(run(KEY)).as("without %s", file).hasSize(needed ? 0 : 2);
            fixture = new RestoreFixture(sharedStore, directory.resolve("without-" + file));
            RestoreContext here = RestoreFixture.context(fixture.tables, fixture.plans, 1);
            Set<TableName> live = carryOut(here, plan, KEY);
            assertThat(live).as("without %s", file).hasSizeBetween(needed ? 0 : 2, needed ? 1 : 2);
            assertRightOrUntouched("without " + file, live);
            sharedStore.putIfAbsent(file, content);
        }
    }

    @Test
    void swappedArchivesAreDetected() throws Exception {
        backUp(KEY);
        List<ObjectName> archives =
                files().stream().filter(file -> file.value().endsWith(".zst")).toList();
        for (ObjectName one : archives) {
            for (ObjectName other : archives) {
                if (!one.equals(other)) {
                    byte[] first = content(one);
                    byte[] second = content(other);
                    sharedStore.replace(one, second);
                    sharedStore.replace(other, first);
                    Set<TableName> live = run(KEY);
                    assertThat(live).hasSizeLessThan(2);
                    assertRightOrUntouched(one + " for " + other, live);
                    sharedStore.replace(one, first);
                    sharedStore.replace(other, second);
                }
            }
        }
    }

    /** Without a key, an attacker who can write to the location replaces the values in the manifest by those of a wrong archive. */
    @Test
    void anArchiveOfAnotherShardIsDetectedEvenIfTheManifestListsIt() throws Exception {
        backUp(ManifestSigner.NONE);
        Manifest manifest = new StoredManifests(sharedStore, ManifestSigner.NONE)
                .read(RestoreFixture.ID)
                .orElseThrow();
        ManifestTable orders = manifest.table(RestoreFixture.ORDERS).orElseThrow();
        ManifestShard users =
                manifest.table(RestoreFixture.USERS).orElseThrow().shards().get(0);
        for (ManifestShard wrong : List.of(orders.shards().get(1), users)) {
            ManifestShard right = orders.shards().get(0);
            List<ManifestShard> shards = new ArrayList<>(orders.shards());
            shards.set(
                    0,
                    new ManifestShard(
                            0,
                            right.name(),
                            new BackupFile(
                                    right.file().name(),
                                    wrong.file().bytes(),
                                    wrong.file().sha256(),
                                    Recipients.NONE),
                            wrong.rawBytes(),
                            wrong.entries(),
                            wrong.node(),
                            Optional.empty()));
            Manifest forged = new Manifest(
                    manifest.id(),
                    manifest.timestamp(),
                    Optional.empty(),
                    manifest.product(),
                    manifest.token(),
                    manifest.status(),
                    manifest.capabilities(),
                    "s3://memory",
                    List.of(new ManifestTable(
                            RestoreFixture.ORDERS,
                            Optional.empty(),
                            Optional.of(orders.metadata().orElseThrow()),
                            shards,
                            Optional.empty())),
                    Optional.empty(),
                    Optional.empty());
            byte[] archive = content(right.file().name());
            sharedStore.replace(right.file().name(), content(wrong.file().name()));
            sharedStore.replace(MANIFEST, new ManifestCodec(ManifestSigner.NONE).encode(forged));
            assertThat(run(ManifestSigner.NONE)).isEmpty();
            assertRightOrUntouched("a forged manifest", Set.of());
            sharedStore.replace(right.file().name(), archive);
        }
    }
}
