package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.ShardPieces;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PieceListReaderTest {

    private static final SeriesId SERIES = new SeriesId("series000000");
    private static final PieceGroupId RUN = new PieceGroupId("run000000000");
    private static final ObjectName LIST = new ObjectName("shard-0-users-b1.pieces");
    private static final PieceName FIRST = new PieceName(SERIES, new BackupId("b1"), RUN, 0, false);

    private final MemoryStore store = new MemoryStore();

    @ParameterizedTest
    @ValueSource(strings = {"b1", "b1~2", "run000000000-0.zst", "a-member"})
    void aNameTellsItsWriter(String writer) {
        PieceName name = new PieceName(SERIES, new BackupId(writer), RUN, 17, true);

        assertThat(name).hasToString("pieces/series000000~" + writer + "~run000000000-17.zst.age");
        assertThat(PieceName.parse(name.file())).contains(name);
        assertThat(SeriesMarkName.Member.parse(name.file())).isEmpty();
        assertThat(PieceName.parse(new SeriesMarkName.Member(SERIES, name.writer()).file()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "series000000, series111111", "run000000000, run111111111", ".zst, .zst.age", "pieces/, pieces/../",
                "pieces/, ''",
        "' 10 ', ' -10 '", "' 10 ', ' 11 '", "' 10 ', ' 9 '", "' v1', ''", "' v1', ' v1 more'"
    })
    void aListWithTheRightHashIsRefusedIfItContradictsTheManifest(String good, String bad) throws Exception {
        String line = new String(piece(0).line(), US_ASCII);
        assertThat(findDamage(shard(line, 10))).isEmpty();

        assertThat(findDamage(shard(line.replace(good, bad), 10)))
                .hasValueSatisfying(damage -> assertThat(damage.reason()).startsWith("file: " + LIST));
    }

    @Test
    void anEndlessLineIsRefused() throws Exception {
        assertThat(findDamage(shard("x".repeat(300_000), 10))).isPresent();
    }

    @Test
    @NeedsUnix("files without a name")
    void aLongBaseIsSearchedInAFileThatHasNoName(@TempDir Path directory) throws Exception {
        String text = IntStream.range(0, 2_000)
                .mapToObj(i -> new String(piece(i).line(), US_ASCII))
                .collect(Collectors.joining());
        Path spool = directory.resolve("spool");

        try (BasePieceIndex base = new BasePieceIndex(spool, new BasePieceMemoryLimit(1_900));
                PieceListReader list = PieceListReader.open(store, shard(text, 20_000))) {
            base.load(list, "0", JobControl.NONE);

            assertThat(spool).isEmptyDirectory();
            for (int i = 0; i < 2_000; i++) {
                assertThat(base.find(piece(i).id(), 100))
                        .isEqualTo(Optional.of(piece(i))
                                .filter(piece -> piece.name().number() < 1_900));
            }
            assertThat(base.find(piece(0).id(), 101)).isEmpty();
            assertThat(base.find(new Sha256(piece(0).id().hex().substring(0, 32).repeat(2)), 100))
                    .isEmpty();
        }
    }

    @Test
    void noPieceIsBlamedForDamageAtTheEndOfALongList() throws Exception {
        String text = new String(piece(0).line(), US_ASCII).repeat(2_000);
        ManifestShard shard = shard(text, 20_000);
        store.replace(LIST, text.replaceFirst("v1\n$", "v2\n").getBytes(US_ASCII));

        assertThat(new PieceStore(store, ManifestSigner.NONE)
                        .findDamage(shard, piece -> Optional.of(Damage.missing(piece.name()))))
                .contains(Damage.differs(LIST));
    }

    @Test
    void aVersionWithSpacesFitsIntoALine() {
        assertThat(Piece.versionOf(new StoredObject(LIST, 1, "W/ a\nb"))).matches("[0-9a-f]{64}");
    }

    private static Piece piece(int number) {
        Sha256 hash = Sha256.of(String.valueOf(number).getBytes(US_ASCII));
        return new Piece(FIRST.withNumber(number), 10, hash, 100, hash, "v1");
    }

    private ManifestShard shard(String list, long pieceBytes) throws IOException {
        byte[] text = list.getBytes(US_ASCII);
        store.replace(LIST, text);
        return new ManifestShard(
                0,
                Optional.empty(),
                new BackupFile(LIST, text.length, Sha256.of(text), Recipients.NONE),
                100,
                1,
                "node",
                Optional.of(new ShardPieces(SERIES, List.of(RUN), pieceBytes, 0)));
    }

    private Optional<Damage> findDamage(ManifestShard shard) throws Exception {
        return new PieceStore(store, ManifestSigner.NONE).findDamage(shard, piece -> Optional.empty());
    }
}
