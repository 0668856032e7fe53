package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.internal.operation.create.SkippingNode.PIECE_BYTES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.operation.create.ImmutableTables.File;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an incremental backup skips a file. Each complete backup is compared with the disk. */
class SkippedFilesTest {

    private final ImmutableTables tables = new ImmutableTables();
    private Path spool;
    private SkippingNode node;
    private File a;

    @BeforeEach
    void addFiles(@TempDir Path directory) throws IOException {
        spool = directory;
        node = new SkippingNode(tables, directory);
        a = tables.add("a", 5_000);
        tables.add("b", 5_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterBackupReadsOnlyNewFilesOnASingleNodeAndOnAMember(boolean isMember) throws Exception {
        node.isMember = isMember;
        assertThat(node.backUp()).containsExactly("a", "b");
        tables.add("0-new", 9_000);
        assertThat(node.backUp()).containsExactly("0-new");
        assertThat(node.backUp()).isEmpty();
        assertThat(node.reasons()).isEmpty();
    }

    @Test
    void oneListingOfChangeRecordsServesAllTables() throws Exception {
        tables.add("u", 0, "c", 5_000);
        node.backUp();
        List<String> listings = new ArrayList<>();
        node.hook = new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                if (name.contains("~changed~")) {
                    listings.add(name);
                }
            }
        };
        assertThat(node.backUp()).isEmpty();
        assertThat(listings).hasSize(1);
    }

    @Test
    void filesThatAreNotDeclaredOrSharePiecesAreAlwaysRead() throws Exception {
        a.isDeclared = false;
        tables.add("own", PIECE_BYTES / 4);
        tables.add("shared", PIECE_BYTES / 4 - 1);
        node.backUp();
        assertThat(node.backUp()).containsExactly("a", "shared");
        assertThat(node.known.size()).isEqualTo(2);
    }

    @Test
    void aRenamedFileAndASecondLinkAreSkipped() throws Exception {
        node.backUp();
        tables.files("t", 0).put("z", tables.files("t", 0).remove("a"));
        tables.files("t", 0).put("link", a);
        assertThat(node.backUp()).isEmpty();
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void aFileIsSkippedOnlyIfItWasAtRestAtItsLastReading() throws Exception {
        a.isAtRest = false;
        node.backUp();
        a.rot(); // Its writer was not done.
        a.isAtRest = true;
        assertThat(node.backUp()).containsExactly("a");
        assertThat(node.backUp()).isEmpty();
        assertThat(node.records()).isEmpty();
    }

    @Test
    void aFileWhoseIdentityChangesWhileItIsReadIsNotRemembered() throws Exception {
        a.whenOpened = () -> a.modified++;
        node.backUp();
        a.whenOpened = () -> {};
        a.modified--;
        assertThat(node.backUp()).containsExactly("a");
    }

    @Test
    void aFileWithAnyOtherPartOfItsIdentityIsRead() throws Exception {
        node.backUp();
        List<Consumer<File>> changes = List.of(
                file -> file.inode += 100,
                file -> file.modified++,
                file -> file.content = new byte[file.content.length + 1]);
        for (Consumer<File> change : changes) {
            a.rot();
            change.accept(a);
            assertThat(node.backUp()).containsExactly("a");
        }
        assertThat(node.records()).isEmpty();
    }

    @Test
    void aFileOnAnotherDeviceIsSkippedOnlyUnderItsOldPath() throws Exception {
        node.backUp();
        forAllFiles(file -> file.device++);
        tables.files("t", 0).put("z", tables.files("t", 0).remove("a"));
        a.rot();
        assertThat(node.backUp()).containsExactly("z");
        assertThat(node.records()).isEmpty();

        tables.files("t", 0).put("y", tables.files("t", 0).remove("b"));
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void aKnownFileIsReadWhileItIsNotAtRest() throws Exception {
        node.backUp();
        a.isAtRest = false;
        assertThat(node.backUp()).containsExactly("a");
    }

    @Test
    void theKnowledgeOfOneShardServesNoOther() throws Exception {
        tables.add("t", 1, "c", 5_000);
        node.backUp();
        tables.files("t", 1).put("a", a);
        assertThat(node.backUp()).containsExactly("a");
    }

    @Test
    void skippedBytesPassNoThrottleAndAreReportedAsSkipped() throws Exception {
        node.backUp();
        tables.add("c", 700);
        AtomicLong throttled = new AtomicLong();
        AtomicLong skipped = new AtomicLong();
        node.throttle = bytes -> {
            throttled.addAndGet(bytes);
            return Duration.ZERO;
        };
        node.next(new RecordingControl() {
                    @Override
                    public void skipped(long bytes) {
                        skipped.addAndGet(bytes);
                    }
                })
                .run();
        assertThat(List.of(throttled.get(), node.control.bytes(), skipped.get()))
                .containsExactly(700L, 700L, 10_000L);
    }

    @Test
    void aBaseThatAnotherProcessHasWrittenLendsNoLines() throws Exception {
        node.backUp();
        var own = node.known;
        node.restartWithoutCache();
        tables.add("0-new", 9_000); // Moves the lines.
        node.backUp();
        node.known = own;
        assertThat(node.backUp()).containsExactly("0-new", "a", "b");
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void aBaseWhoseListIsGoneLendsNoLines() throws Exception {
        node.embeddedBytes = 0;
        node.backUp();
        node.store.delete(node.shards().get(0).file().name());
        assertThat(node.backUp()).contains("a", "b");
    }

    @Test
    void aFileBeyondTheCutOfABaseIsRead() throws Exception {
        node.backUp();
        List<Piece> pieces = node.pieces(node.shards().get(0));
        node.reuseLimit =
                new BasePieceMemoryLimit(pieces.size() - 3); // Without the end, the checksums, and the last piece of b.
        assertThat(node.backUp()).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aLongFileIsReadIfALatePieceIsReplaced(int parallelShards) throws Exception {
        node.parallelShards = parallelShards;
        node.pieceBytes = 512;
        tables.files("t", 0).clear();
        tables.add("long", 300 * 512 - 7);
        node.backUp();
        node.store.delayListingOfPieces(100_000); // So each piece needs a request, as in a directory.
        assertThat(node.backUp()).isEmpty();
        List<Piece> pieces = node.pieces(node.shards().get(0));
        ObjectName late = pieces.get(pieces.size() - 10).name().file();
        MemoryStore store = node.store.pieces();
        store.replace(late, store.read(late, 10_000).orElseThrow());

        assertThat(node.backUp()).containsExactly("long");
        assertThat(node.pieces(node.shards().get(0)))
                .hasSameSizeAs(pieces)
                .noneMatch(piece -> piece.name().file().equals(late));
    }

    @Test
    void aMissingPieceOfASkippableFileStartsANewSeries() throws Exception {
        node.backUp();
        var series = node.manifest().series();
        node.store
                .pieces()
                .delete(node.pieces(node.shards().get(0)).get(3).name().file());
        assertThat(node.backUp()).contains("a", "b");
        assertThat(node.manifest().series()).isNotEqualTo(series);
    }

    @Test
    void failedBackupsLeaveTheKnowledgeOfTheBase() throws Exception {
        node.backUp();
        for (int i = 0; i < 5; i++) {
            tables.add("0-new-" + i, 3_000);
            node.abortAtCommit();
        }
        assertThat(node.backUp()).hasSize(5).doesNotContain("a", "b");
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void aSecondAttemptSkipsAsTheFirstDid() throws Exception {
        node.backUp();
        tables.add("0-new", 3_000);
        node.hook = new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.COMMIT && name.startsWith("shard-")) {
                    throw MemoryStore.refusal("not now");
                }
            }
        };
        assertThatThrownBy(node.next(new RecordingControl())::run).isInstanceOf(IOException.class);
        node.hook = new MemoryStore.Hook() {};
        node.again(new RecordingControl()).run();
        node.requireSameAsDisk();
        assertThat(tables.opened()).containsExactly("0-new");
        assertThat(node.backUp()).isEmpty();
    }

    @Test
    void theBaseIsTheBackupBeforeTheLastIfThatIsGone() throws Exception {
        node.backUp();
        tables.add("0-new", 3_000);
        node.backUp();
        node.store.delete(new BackupNames(node.last()).manifest());
        assertThat(node.backUp()).containsExactly("0-new");
    }

    @Test
    void filesShardsAndTablesThatAreGoneAreForgotten() throws Exception {
        tables.add("t", 1, "c", 600);
        tables.add("u", 0, "d", 600);
        node.backUp();
        assertThat(node.known.size()).isEqualTo(4);
        tables.files("t", 0).remove("a");
        node.backUp("t");
        assertThat(node.known.size()).isEqualTo(3);
        tables.drop("u");
        node.backUp();
        node.backUp();
        assertThat(node.known.size()).isEqualTo(2);
        tables.shards(new TableName("t")).remove(1);
        for (int i = 0; i <= 30; i++) {
            node.backUp();
        }
        assertThat(node.known.size()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(OS.LINUX) // Only Linux tells which files are open.
    void theJobGivesEachReasonForReadingEverythingOnceAlsoForAMember(boolean isMember) throws Exception {
        node.isMember = isMember;
        tables.add("t", 1, "c", 600);
        tables.add("u", 0, "d", 600);
        node.backUp();
        assertThat(node.reasons())
                .containsExactly(
                        "The backup reads every file of table t, shard 0, since the series has no earlier backup of it."
                                + " Further shards with this reason are not named.");
        node.restartWithoutCache();
        requireReason(FullReadReason.UNKNOWN_BASE);
        forAllFiles(file -> file.modified++);
        requireReason(FullReadReason.UNKNOWN_FILES);
        node.reuseLimit = new BasePieceMemoryLimit(1);
        requireReason(FullReadReason.UNCONFIRMED);
        forAllFiles(file -> file.hasIdentity = false);
        requireReason(FullReadReason.UNIDENTIFIED);
        node.seriesLength = 0;
        forAllFiles(file -> file.hasIdentity = true);
        requireReason(FullReadReason.NOT_INCREMENTAL);
        node.seriesLength = 100;
        node.backUp();
        forAllFiles(file -> file.isDeclared = false);
        requireReason(FullReadReason.NOT_DECLARED);
    }

    @Test
    void theJobSaysThatAllDeclaredFilesAreTooSmall() throws Exception {
        forAllFiles(file -> file.content = new byte[PIECE_BYTES / 4 - 1]);
        node.backUp();
        assertThat(node.backUp()).containsExactly("a", "b");
        assertThat(node.reasons()).singleElement().asString().contains("smaller than 1 MiB");
    }

    @Test
    @Tag("slow")
    void theTarIsTheSameWithSeveralGroupsOfFiles() throws Exception {
        for (int i = 0; i < 1_500; i++) {
            tables.add(i + ("/" + "x".repeat(200)).repeat(2), i % 10 == 0 ? 600 : 1);
        }
        SkippingNode reading = new SkippingNode(tables, spool);
        for (int backup = 0; backup < 2; backup++) {
            tables.add("0-new-" + backup, 600);
            reading.restartWithoutCache();
            assertThat(reading.backUp().size() - node.backUp().size()).isGreaterThanOrEqualTo(140 * backup);
        }
        byte[] tar = node.tar(node.shards().get(0));
        assertThat(new String(tar, ISO_8859_1).contains("__outrigger_files__.json"))
                .isTrue();
        assertThat(tar).isEqualTo(reading.tar(reading.shards().get(0)));
    }

    private void requireReason(FullReadReason why) throws Exception {
        assertThat(node.backUp()).hasSize(4);
        assertThat(node.reasons()).singleElement().asString().contains(why.reason);
    }

    private void forAllFiles(Consumer<File> change) {
        for (TableName table : tables.tables()) {
            tables.shards(table)
                    .forEach(
                            shard -> tables.files(table.value(), shard).values().forEach(change));
        }
    }

    /** The padding also crosses the end of a piece whose length is no multiple of a block. */
    @ParameterizedTest
    @ValueSource(ints = {1024, 2048, 3000})
    void skippingAndReadingGiveTheSamePieceIdsAndTheSameTar(int pieceBytes) throws Exception {
        SkippingNode reading = new SkippingNode(tables, spool);
        for (SkippingNode each : List.of(node, reading)) {
            each.pieceBytes = pieceBytes;
            each.seriesLength = 8;
        }
        int skipped = 0;
        for (int backup = 0; backup < 12; backup++) {
            for (int i = 0; i < 4; i++) {
                changeAnyFile(pieceBytes);
            }
            reading.restartWithoutCache();
            if (tables.random.nextBoolean()) {
                node.restart();
            }
            skipped += reading.backUp().size() - node.backUp().size();
            ManifestShard one = node.shards().get(0);
            ManifestShard other = reading.shards().get(0);
            assertThat(node.pieces(one).stream().map(Piece::id).toList())
                    .isEqualTo(reading.pieces(other).stream().map(Piece::id).toList());
            assertThat(node.tar(one)).isEqualTo(reading.tar(other));
        }
        assertThat(skipped).isPositive();
        assertThat(node.records()).isEmpty();
    }

    private void changeAnyFile(int pieceBytes) {
        Random random = tables.random;
        Map<String, File> files = tables.files("t", 0);
        String old = new ArrayList<>(files.keySet()).get(random.nextInt(files.size()));
        String name = Integer.toHexString(random.nextInt()) + "x".repeat(random.nextInt(4) == 0 ? 120 : 0);
        int[] edges = {pieceBytes / 4, 512, pieceBytes, 2 * pieceBytes, 3 * pieceBytes - 512, 40 * pieceBytes};
        int bytes = random.nextBoolean()
                ? edges[random.nextInt(edges.length)] + random.nextInt(3) - 1
                : random.nextInt(3 * pieceBytes);
        switch (random.nextInt(8)) {
            case 0 -> files.put(name, files.remove(old));
            case 1 -> tables.add(old, bytes);
            case 2 -> files.keySet().removeIf(path -> files.size() > 2 && path.equals(old));
            case 3 -> files.get(old).isAtRest ^= true;
            case 4 -> tables.add(name, bytes).isDeclared = false;
            default -> tables.add(name, bytes);
        }
    }
}
