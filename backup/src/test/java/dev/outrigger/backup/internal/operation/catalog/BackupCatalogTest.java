package dev.outrigger.backup.internal.operation.catalog;

import static dev.outrigger.backup.TestLocation.LOCATION;
import static dev.outrigger.backup.TestLocation.START;
import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.BackupSummaries;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupCatalogTest {

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void makeAPlace() throws Exception {
        location = new TestLocation(directory);
    }

    private Manifest manifest(String id) throws IOException, RejectedRequestException {
        return new StoredManifests(location.store, ManifestSigner.NONE).requireLatest(new BackupId(id));
    }

    @Test
    void anEmptyLocationHasAnEmptyList() throws Exception {
        assertThat(location.catalog().list(10, Optional.empty()))
                .isEqualTo(new BackupPage(List.of(), Map.of(), Set.of(), true, Optional.empty()));
    }

    @Test
    void anEntryHasTheValuesOfItsManifest() throws Exception {
        location.backup("b1", "users", "none");
        BackupEntry entry = location.catalog()
                .list(1_000, Optional.empty())
                .backups()
                .get(0)
                .withRetention(Optional.empty());
        StoredObject manifest =
                location.store.stat(new ObjectName(manifestName("b1"))).orElseThrow();
        long bytes =
                location.allObjects().stream().mapToLong(StoredObject::bytes).sum() - manifest.bytes();
        BackupContents contents = new BackupContents(
                new BackupId("b1"),
                START,
                Optional.of(new BackupOrigin(
                        new WriterName(TestLocation.NODE), 1, Optional.of(TestLocation.RULE), Optional.empty())),
                TestLocation.PRODUCT,
                List.of(new TableName("users")),
                true,
                Recipients.NONE,
                bytes,
                Optional.empty());
        assertThat(entry)
                .isEqualTo(new BackupEntry(
                        new BackupId("b1"),
                        LOCATION,
                        Optional.of(contents),
                        Optional.empty(),
                        VerificationHistory.NONE,
                        Optional.empty(),
                        Optional.empty()));
        assertThat(entry.status()).isEqualTo(EntryStatus.PARTIAL);
        assertThat(entry.sizeBytes()).contains(bytes);
    }

    @Test
    void pagesTogetherAreTheWholeListNewestFirst() throws Exception {
        makeFive();
        assertThat(location.listedIds()).containsExactly("a5", "b4", "c3", "d2", "e1");
        for (int limit = 1; limit <= 6; limit++) {
            List<String> found = new ArrayList<>();
            BackupPage page = location.catalog().list(limit, Optional.empty());
            found.addAll(ids(page));
            while (page.truncated()) {
                assertThat(page.backups()).hasSize(limit);
                page = location.catalog().list(limit, page.next());
                found.addAll(ids(page));
            }
            assertThat(found).containsExactly("a5", "b4", "c3", "d2", "e1");
        }
    }

    @Test
    void aCursorStaysValidWhenBackupsChange() throws Exception {
        makeFive();
        BackupPage first = location.catalog().list(2, Optional.empty());
        new BackupDeletion(location.context(), location.repository(location.store)).begin(new BackupId("b4"), true);
        location.backup("z6");
        assertThat(ids(location.catalog().list(2, first.next()))).containsExactly("c3", "d2");
    }

    @Test
    void backupsOfTheSameTimeAreOrderedById() throws Exception {
        for (String id : List.of("x2", "x3", "x1")) {
            location.backup(id);
            String manifest =
                    location.manifest(id).replaceFirst("\"timestamp\":\"[^\"]*\"", "\"timestamp\":\"" + START + "\"");
            location.write(manifestName(id), manifest.getBytes(UTF_8));
        }
        BackupPage page = location.catalog().list(1, Optional.empty());
        assertThat(ids(page)).containsExactly("x1");
        assertThat(ids(location.catalog().list(5, page.next()))).containsExactly("x2", "x3");
    }

    @Test
    void corruptManifestsAreListedLastAndAffectNoOther() throws Exception {
        makeFive();
        location.write(manifestName("a5"), "{".getBytes(UTF_8));
        location.write(manifestName("c3"), new byte[ManifestCodec.MAX_BYTES + 1]);
        location.write(manifestName("d2"), location.content(manifestName("e1")));
        assertThat(location.listedIds()).containsExactly("b4", "e1", "a5", "c3", "d2");
        assertThat(location.catalog()
                        .list(1_000, Optional.empty())
                        .backups()
                        .get(2)
                        .withRetention(Optional.empty()))
                .isEqualTo(BackupEntry.withoutManifest(new BackupId("a5"), LOCATION, Optional.empty()));
        BackupPage page = location.catalog().list(3, Optional.empty());
        assertThat(page.next()).contains("~a5");
        assertThat(ids(location.catalog().list(3, Optional.of("~a5")))).containsExactly("c3", "d2");
    }

    @Test
    void aManifestThatIsNotReturnedIsUnreadAndAffectsNoOther() throws Exception {
        makeFive();
        BackupCatalog catalog = catalog(failing(manifestName("c3")::equals));
        for (int i = 0; i < 2; i++) { // The second time, the others are in the cache.
            List<BackupEntry> listed = catalog.list(1_000, Optional.empty()).backups();
            assertThat(listed).hasSize(5);
            assertThat(listed.get(4).id()).isEqualTo(new BackupId("c3"));
            assertThat(listed.get(4).status()).isEqualTo(EntryStatus.UNREAD);
        }
    }

    @Test
    void damageIsListedAlsoIfFilesOfAnotherBackupAreBetweenThoseOfTheDamagedOne() throws Exception {
        for (String id : List.of("b1", "b1-cluster-east", "b1-cluster-west", "b2")) {
            location.backup(id, "empty");
        }
        location.store.delete(new ObjectName("shard-0-empty-b1.tar.zst"));
        new BackupVerifier(location.context(), location.repository(location.store), new RecordingControl())
                .verify(new BackupId("b1"));
        BackupPage page = location.catalog().list(1_000, Optional.empty());
        assertThat(ids(page)).containsExactly("b2", "b1-cluster-west", "b1-cluster-east", "b1");
        assertThat(page.backups().get(3).status()).isEqualTo(EntryStatus.DAMAGED);
    }

    @Test
    void aStoreWithoutAnyReadableManifestHasFailed() throws Exception {
        makeFive();
        BackupCatalog catalog = catalog(failing(name -> true));
        assertThatThrownBy(() -> catalog.list(10, Optional.empty()))
                .isInstanceOf(IOException.class)
                .hasMessage("no answer");
    }

    @Test
    void foreignFilesAreNotListed() throws Exception {
        location.write("cluster-cluster-metadata.json", new byte[1]);
        location.write("-cluster-metadata.json", new byte[1]);
        location.write("users-b1-metadata.json", new byte[1]);
        assertThat(location.listedIds()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, 0, 1_001})
    void theLimitIsChecked(int limit) {
        assertThatThrownBy(() -> location.catalog().list(limit, Optional.empty()))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.MALFORMED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "~", "b1", "yesterday~b1", "2026-01-01T00:00:00Z~../x", "2026-01-01T00:00:00Z"})
    void aMalformedCursorIsRejected(String cursor) {
        assertThatThrownBy(() -> location.catalog().list(10, Optional.of(cursor)))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.MALFORMED));
    }

    @Test
    void aBackupIsReturnedAsItsManifest() throws Exception {
        location.backup("b1");
        location.backup("b2");
        location.write(manifestName("b2"), "{".getBytes(UTF_8));
        assertThat(manifest("b1").token()).isEqualTo("token-0");
        assertThat(rejectionReason("b2")).isEqualTo(Reason.UNUSABLE);
        assertThat(rejectionReason("b3")).isEqualTo(Reason.NOT_FOUND);
        new BackupDeletion(location.context(), location.repository(location.store)).begin(new BackupId("b1"), true);
        assertThat(rejectionReason("b1")).isEqualTo(Reason.NOT_FOUND);
    }

    @Test
    void aManifestIsOnlyReadAgainAfterAChange() throws Exception {
        makeFive();
        location.write(manifestName("broken"), "{".getBytes(UTF_8));
        AtomicInteger reads = new AtomicInteger();
        BackupCatalog catalog = catalog(counting(reads));
        List<BackupEntry> first = catalog.list(1_000, Optional.empty()).backups();
        assertThat(reads).hasValue(6);
        assertThat(catalog.list(1_000, Optional.empty()).backups()).isEqualTo(first);
        assertThat(reads).hasValue(6);
        BackupDeletion deletion = new BackupDeletion(location.context(), location.repository(location.store));
        deletion.begin(new BackupId("c3"), true);
        deletion.finish(List.of(new BackupId("c3")), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(catalog.list(1_000, Optional.empty()).backups()).hasSize(5);
        assertThat(catalog.list(1_000, Optional.empty()).backups()).hasSize(5);
        assertThat(reads).hasValue(7);
    }

    @Test
    void whatIsNotOnThePageIsReadOnlyOnce() throws Exception {
        int backups = 250;
        BackupNames names = new BackupNames(new BackupId("a"));
        location.backup("a", "empty");
        for (int i = 0; i < backups; i++) {
            String id = String.format(Locale.ROOT, "b%03d", i);
            String manifest = location.manifest("a")
                    .replace("\"backup_id\":\"a\"", "\"backup_id\":\"" + id + "\"")
                    .replace(names.shard(new TableName("empty"), 0).value(), "shard-0-empty-" + id + ".tar.zst")
                    .replace(names.metadata(new TableName("empty")).value(), "empty-" + id + "-metadata.json");
            location.write(manifestName(id), manifest.getBytes(UTF_8));
        }
        AtomicInteger reads = new AtomicInteger();
        BackupCatalog catalog = catalog(counting(reads));
        BackupPage first = catalog.list(10, Optional.empty());
        assertThat(ids(first)).startsWith("a", "b000").hasSize(10);
        assertThat(reads).hasValue(backups + 1);
        assertThat(ids(catalog.list(10, first.next()))).startsWith("b009").endsWith("b018");
        assertThat(reads).hasValue(backups + 1 + 10);
        assertThat(catalog.list(10, Optional.empty())).isEqualTo(first);
        assertThat(reads).hasValue(backups + 1 + 10);
    }

    @Test
    void aManifestOfThePageThatBecomesUnreadableCostsOnlyItself() throws Exception {
        makeFive();
        AtomicBoolean fails = new AtomicBoolean();
        BackupCatalog catalog = catalog(failing(name -> fails.get() && name.equals(manifestName("c3"))));
        catalog.list(1, Optional.empty());
        fails.set(true);
        BackupPage page = catalog.list(3, Optional.empty());
        assertThat(ids(page)).containsExactly("a5", "b4", "c3");
        assertThat(page.complete()).isFalse();
        assertThat(ids(catalog.list(3, page.next()))).containsExactly("d2", "e1", "c3");
        fails.set(false);
        assertThat(ids(catalog.list(3, Optional.empty()))).containsExactly("a5", "b4", "c3");
    }

    @Test
    void aManifestThatIsDamagedDuringAListingIsNotCachedAsCorrupt() throws Exception {
        location.backup("b1", "empty");
        byte[] good = location.content(manifestName("b1"));
        ObjectName name = new ObjectName(manifestName("b1"));
        StoredObject listed = location.store.stat(name).orElseThrow();
        MemoryStore damaging = location.store.newClient();
        damaging.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String any) throws IOException {
                if (operation == MemoryStore.Operation.READ) {
                    location.write(name.value(), Arrays.copyOf(good, 1));
                }
            }
        });
        BackupRepository repository = location.repository(damaging);

        new BackupCatalog(location.context(), Optional.empty(), repository).list(1, Optional.empty());

        assertThat(repository
                        .summaries()
                        .known(ManifestBatchReader.Entry.of(new BackupId("b1"), listed), VerificationHistory.NONE))
                .isEqualTo(new BackupSummaries.Known(Optional.empty(), false, false));
    }

    @Test
    void eachPageSaysWhatTheRuleDecidesFromTheLocation() throws Exception {
        location.backup("b1", "users", "empty");
        location.backup("b2", "users");
        location.backup("b3", "users", "empty");
        location.backup("b4", "empty");
        location.backup("b5", "empty");
        location.store.delete(new ObjectName("shard-0-users-b3.tar.zst"));
        for (String id : List.of("b1", "b3")) {
            new BackupVerifier(location.context(), location.repository(location.store), new RecordingControl())
                    .verify(new BackupId(id));
        }
        Optional<RetentionRule> rule = Optional.of(
                new RetentionRule(TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty()));
        BackupRepository repository = location.repository(location.store);
        BackupCatalog catalog = new BackupCatalog(location.context(), rule, repository);
        Map<BackupId, String> listed = new HashMap<>();
        Optional<String> cursor = Optional.empty();
        do {
            BackupPage page = catalog.list(1, cursor);
            page.backups()
                    .forEach(entry -> listed.put(entry.id(), entry.retention().orElseThrow()));
            cursor = page.next();
        } while (cursor.isPresent());
        WriterBackups stored = new WriterBackups(location.context(), repository, new WriterName(TestLocation.NODE));
        RetentionText text = new RetentionText(AdminApi.withoutPrefix(), repository.location());
        Map<BackupId, String> decided = new HashMap<>();
        Retention.decide(rule, stored.read()).forEach((id, decision) -> decided.put(id, text.describe(decision)));
        assertThat(listed)
                .isEqualTo(decided)
                .containsEntry(new BackupId("b2"), "stays: it has the last good copy of table users")
                .containsEntry(new BackupId("b3"), "retention rule default may delete it");
    }

    @Test
    void aRuleIsNotExplainedIfTheTablesWouldFillTheCache() throws Exception {
        location.backup("b1", "empty");
        location.backup("b2", "empty");
        BackupRepository repository = location.repository(location.store);
        BackupCatalog catalog = new BackupCatalog(
                location.context(),
                Optional.of(new RetentionRule(
                        TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty())),
                repository);
        assertThat(catalog.retention(new BackupId("b2")).orElseThrow()).startsWith("stays: ");
        ManifestBatchReader.Entry listed =
                repository.listedManifests().list(List.of(new BackupId("b1"))).get(0);
        BackupSummary older = repository
                .summaries()
                .cached(listed, VerificationHistory.NONE, BackupSummary.Detail.TABLES)
                .orElseThrow();
        List<TableName> many = IntStream.range(0, 75_000)
                .mapToObj(number -> new TableName("x".repeat(90) + number))
                .toList();
        repository
                .summaries()
                .keep(new BackupSummary(
                        older.version(),
                        older.detail(),
                        older.contents().withTables(many),
                        older.sizes(),
                        older.damagedTables(),
                        older.storedAt(),
                        older.lockedUntil(),
                        true));
        assertThat(catalog.retention(new BackupId("b2")).orElseThrow()).startsWith("unknown: ");
    }

    private MemoryStore counting(AtomicInteger reads) {
        MemoryStore counting = location.store.newClient();
        counting.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                reads.addAndGet(operation == MemoryStore.Operation.READ ? 1 : 0);
            }
        });
        return counting;
    }

    private void makeFive() throws Exception {
        for (String id : List.of("e1", "d2", "c3", "b4", "a5")) {
            location.backup(id, "empty");
        }
    }

    private BackupCatalog catalog(MemoryStore store) {
        return new BackupCatalog(location.context(), Optional.empty(), location.repository(store));
    }

    private MemoryStore failing(Predicate<String> names) {
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && names.test(name)) {
                    throw new IOException("no answer");
                }
            }
        });
        return failing;
    }

    private Reason rejectionReason(String id) throws IOException {
        try {
            manifest(id);
            throw new AssertionError("not refused: " + id);
        } catch (RejectedRequestException e) {
            return e.reason();
        }
    }

    private static List<String> ids(BackupPage page) {
        return page.backups().stream().map(entry -> entry.id().value()).toList();
    }
}
