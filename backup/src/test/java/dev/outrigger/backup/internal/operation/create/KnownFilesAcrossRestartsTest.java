package dev.outrigger.backup.internal.operation.create;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.host.calendar.IntervalSchedule;
import dev.outrigger.backup.internal.operation.create.ImmutableTables.File;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.UndeletableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the cache of known files counts. Each complete backup is compared with the disk. */
class KnownFilesAcrossRestartsTest {

    private final ImmutableTables tables = new ImmutableTables();

    @TempDir
    Path directory;

    private SkippingNode node;
    private File a;
    private File b;

    @BeforeEach
    void backUpOnce() throws Exception {
        node = new SkippingNode(tables, directory);
        a = tables.add("a", 3_000);
        b = tables.add("b", 3_000);
        tables.add("u", 0, "other", 3_000);
        node.backUp();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartedNodeOrMemberReadsOnlyNewFilesEvenOnAnotherDevice(boolean isMember) throws Exception {
        node.isMember = isMember;
        a.device++;
        b.device++;
        tables.add("0-new", 9_000);
        node.restart();
        assertThat(node.backUp()).containsExactly("0-new");
        assertThat(node.reasons()).isEmpty();
    }

    @Test
    void failedAndFullBackupsBeforeARestartCostNothing() throws Exception {
        node.isFull = true;
        for (int i = 0; i < 5; i++) {
            node.restart();
            node.backUp();
        }
        node.isFull = false;
        node.abortAtCommit();
        node.restart();
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void aTableThatTheLastBackupsHaveLeftOutIsStillKnown() throws Exception {
        node.backUp("u");
        node.backUp("u");
        node.restart();
        assertThat(node.backUp()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFullBackupOrANewSeriesReportsRotFromBeforeTheRestart(int seriesLength) throws Exception {
        a.rot();
        node.restart();
        node.seriesLength = seriesLength;
        node.backUp();
        assertThat(records()).containsExactly("[a] between b1 and b2");
    }

    @Test
    void theRotationGoesOnAlthoughTheNodeRestartsBeforeEachBackup() throws Exception {
        a.rot();
        for (int backup = 2; backup <= 31; backup++) {
            node.restart();
            node.next(new RecordingControl()).run();
        }
        assertThat(node.records())
                .singleElement()
                .matches(record -> record.paths().equals(List.of("a")));
    }

    @Test
    @Tag("slow")
    void aWeekOfHourlyBackupsWithRestartsReadsEachFileAndLessThanOnePerCentOnAverage() throws Exception {
        Map<String, Integer> lengths = new HashMap<>(Map.of("a", 3_000, "b", 3_000, "other", 3_000));
        for (int i = 0; i < 400; i++) {
            lengths.put("f" + i, tables.random.nextInt(600, 3_000));
            tables.add("t" + i % 3, i % 4, "f" + i, lengths.get("f" + i));
        }
        node.schedule = Optional.of(new IntervalSchedule(Duration.ofHours(1)));
        node.restartWithoutCache();
        node.backUp();
        List<String> read = new ArrayList<>();
        for (int hour = 0; hour < 168; hour++) {
            if (tables.random.nextInt(8) == 0) {
                node.restart();
            }
            read.addAll(node.backUp());
        }
        double bytes = lengths.values().stream().mapToInt(Integer::intValue).sum();
        double mean = read.stream().mapToInt(lengths::get).sum() / bytes / 168;
        assertThat(read).containsAll(lengths.keySet());
        assertThat(mean).isLessThan(0.01);
    }

    /** The volume was reverted, or an older release has made the backup. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100})
    void anOldCacheNeitherSkipsNorRepeatsARemovedRecord(int seriesLength) throws Exception {
        Path old = cacheFile("t");
        byte[] content = Files.readAllBytes(old);
        a.content[0]++;
        node.seriesLength = seriesLength;
        node.isFull = seriesLength == 0;
        node.backUp();
        assertThat(records()).hasSize(1);
        node.removeRecords();

        Files.write(old, content);
        node.restart();
        node.seriesLength = 100;
        node.isFull = false;
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(records()).isEmpty();
        assertThat(node.backUp()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRottenFileThatARevertedDataVolumeRepairsIsReadAndNotReported(boolean restartsBefore) throws Exception {
        byte[] sound = a.content.clone();
        a.rot();
        node.isFull = true;
        node.backUp();
        node.isFull = false;
        if (restartsBefore) {
            node.restart();
        }
        node.backUp();
        assertThat(records()).hasSize(1);
        node.removeRecords();

        a.content = sound;
        node.restart();
        assertThat(node.backUp()).containsExactly("a");
        assertThat(node.backUp()).isEmpty();
        assertThat(records()).isEmpty();
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkInTheCacheCostsNoFileOutsideIt() throws Exception {
        Path outside = Files.createFile(
                Files.createDirectory(directory.resolve("outside")).resolve("file"));
        Files.createSymbolicLink(cacheFile("t").getParent().resolveSibling("table-x"), outside.getParent());
        node.restart();
        assertThat(node.backUp()).isEmpty();
        assertThat(outside).exists();
    }

    @Test
    void aRecordOfABackupThatWasNeverCommittedIsNotRepeated() throws Exception {
        a.content[0]++;
        b.whenOpened = () -> {
            throw new IllegalStateException("the process ends here");
        };
        node.next(new RecordingControl()).run();
        assertThat(records()).containsExactly("[a] between b1 and b2");
        node.removeRecords();

        b.whenOpened = () -> {};
        node.restart();
        assertThat(node.backUp()).containsExactly("a");
        assertThat(records()).isEmpty();
    }

    @Test
    void aDifferenceWhoseRecordWasRefusedIsFoundAgainAfterARestart() throws Exception {
        a.content[0]++;
        node.hook = refusing(name -> name.contains("~changed~"));
        BackupAttempt attempt = node.next(new RecordingControl());
        assertThatThrownBy(attempt::run).isInstanceOf(IOException.class);
        node.hook = new MemoryStore.Hook() {};
        attempt.abort();

        node.restart();
        node.backUp();
        assertThat(records()).containsExactly("[a] between b1 and b3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDoubtAtAnotherLocationSurvivesARestart(boolean isLoaded) throws Exception {
        SkippingNode second = new SkippingNode(tables, directory);
        second.location = Location.parse("s3://second");
        second.cache = node.cache;
        second.known = node.known;
        second.backUp();
        if (!isLoaded) {
            node.restart();
        }
        a.rot();
        node.seriesLength = 1;
        node.backUp();

        second.restart();
        assertThat(second.backUp()).containsExactly("a", "b");
        assertThat(second.records()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreDropsItsTableFromTheCache(boolean isLoaded) throws Exception {
        if (!isLoaded) {
            node.restart();
        }
        node.known.forget(new TableName("t"));
        a.rot();
        node.restart();
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(records()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCacheFileThatCannotBeDeletedIsNamedAndNeverUsed(boolean isRestored) throws Exception {
        try (UndeletableFiles undeletable = new UndeletableFiles(directory)) {
            undeletable.protect(cacheFile("t"));
            if (isRestored) {
                node.known.forget(new TableName("t"));
            }
            a.rot();
            node.restart();
            assertThat(node.backUp()).containsExactly("a", "b");
            assertThat(node.known.leftovers().summary()).isPresent();
        }
    }

    @Test
    void aNewSigningKeyCostsOneFullRead() throws Exception {
        node.signer = ManifestSigner.with(SigningKey.of("another key, which is long enough".getBytes(UTF_8)));
        node.restart();
        assertThat(node.backUp()).containsExactly("a", "b", "other");
        node.restart();
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void theCacheDoesNotCountIfTheNewestManifestIsDamaged() throws Exception {
        node.backUp();
        node.store.replace(new BackupNames(node.last()).manifest(), "damaged".getBytes(UTF_8));
        a.rot();
        node.restart();
        assertThat(node.backUp()).containsExactly("a", "b", "other");
        assertThat(records()).isEmpty();
    }

    @Test
    void aDamagedCacheFileCostsOneFullReadOfItsShard() throws Exception {
        List<UnaryOperator<byte[]>> damages = List.of(
                content -> new byte[0],
                content -> Arrays.copyOf(content, content.length - 1),
                content -> Arrays.copyOf(content, content.length + 1),
                content -> {
                    content[tables.random.nextInt(content.length)] ^= (byte) (1 << tables.random.nextInt(8));
                    return content;
                });
        for (UnaryOperator<byte[]> damage : damages) {
            Files.write(cacheFile("t"), damage.apply(Files.readAllBytes(cacheFile("t"))));
            node.restart();
            assertThat(node.backUp()).containsExactly("a", "b");
        }
        node.restart();
        assertThat(node.backUp()).isEmpty();
        assertThat(records()).isEmpty();
    }

    @Test
    void aCacheThatCannotBeWrittenCostsAFullReadAfterEachRestart() throws Exception {
        node.cache = Files.createFile(directory.resolve("no-directory")).resolve("cache");
        for (int i = 0; i < 2; i++) {
            node.restart();
            assertThat(node.backUp()).containsExactly("a", "b", "other");
            assertThat(node.backUp()).isEmpty();
        }
    }

    @Test
    void aDroppedTableLeavesTheCache() throws Exception {
        Path file = cacheFile("u");
        tables.drop("u");
        node.restart();
        node.backUp();
        node.backUp();
        assertThat(file.getParent()).doesNotExist();
    }

    private Path cacheFile(String table) throws IOException {
        try (Stream<Path> places = Files.list(node.cache)) {
            return places.findAny().orElseThrow().resolve("table-" + table).resolve("0");
        }
    }

    private List<String> records() throws IOException {
        return node.records().stream()
                .map(record -> record.paths() + " between " + record.earlier() + " and " + record.foundBy())
                .toList();
    }

    private static MemoryStore.Hook refusing(Predicate<String> names) {
        return new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation != Operation.LIST && names.test(name)) {
                    throw MemoryStore.refusal("not now");
                }
            }
        };
    }
}
