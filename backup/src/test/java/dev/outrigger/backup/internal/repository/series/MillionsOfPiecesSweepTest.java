package dev.outrigger.backup.internal.repository.series;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestPieces;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.testing.OtherProcess;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with a small heap sweeps a series of two million pieces, of which every second is in use. */
@Tag("slow")
@Tag("soak")
class MillionsOfPiecesSweepTest {

    private static final int PIECES = 2_000_000;

    /** The numbers are so far apart that the marks need as much memory as those of eight million pieces, and two passes. */
    private static final int STEP = 4;

    @Test
    void exactlyTheUnusedPiecesAreRemovedInAQuarterOfASmallHeap(@TempDir Path directory) throws Exception {
        assertThat(OtherProcess.errorInHeap(32, Sweeper.class, directory)).isEmpty();
    }

    /** The process. It gives a real backup a long list in a file, and its store only pretends to have those pieces. */
    static final class Sweeper {

        private final TestLocation location;
        private final Path list;
        private final ManifestShard shard;
        private final PieceName first;
        private final BitSet removed = new BitSet();

        private Sweeper(Path directory) throws Exception {
            location = new TestLocation(directory);
            location.pieces = TestPieces.withoutEmbedding(5, directory);
            location.requestedAt = Optional.of(TestLocation.START); // So that b2 has the piece of b1.
            location.backup("b1", "empty");
            location.backup("b2", "empty");
            BackupRepository repository = location.repository(location.store);
            new BackupDeletion(location.context(), repository).begin(new BackupId("b1"), true);
            shard = repository
                    .manifests()
                    .existing(new BackupId("b2"))
                    .tables()
                    .get(0)
                    .shards()
                    .get(0);
            first = repository.pieces().list(shard).next().orElseThrow().name();
            list = directory.resolve("list");
        }

        public static void main(String[] arguments) throws Exception {
            Sweeper sweeper = new Sweeper(Path.of(arguments[0]));
            sweeper.writeList();
            sweeper.sweep();
        }

        private void writeList() throws Exception {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            String rest = " 1 " + "0".repeat(64) + " 1 " + "0".repeat(64) + " v1\n";
            try (OutputStream out =
                    new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(list)), hash)) {
                for (long piece = 0; piece < PIECES; piece += 2) {
                    out.write((first.withNumber(piece * STEP) + rest).getBytes(US_ASCII));
                }
            }
            long pieceBytes = shard.pieces().orElseThrow().bytes();
            String manifest = location.manifest("b2")
                    .replace(shard.file().sha256().hex(), HexFormat.of().formatHex(hash.digest()))
                    .replace("\"bytes\":" + shard.file().bytes() + ",", "\"bytes\":" + Files.size(list) + ",")
                    .replace("\"piece_bytes\":" + pieceBytes, "\"piece_bytes\":" + PIECES / 2);
            location.write(TestLocation.manifestName("b2"), manifest.getBytes(UTF_8));
        }

        private void sweep() throws IOException {
            BackupRepository repository = new BackupRepository(
                    Location.parse(TestLocation.LOCATION), withList(), ManifestSigner.NONE, EncryptionKeys.NONE);
            PieceSweep sweep = new PieceSweep(
                    location.context(TestLocation.NODE, location.context().throttle(), 1),
                    repository,
                    JobControl.NONE,
                    SweepReadPolicy.ALWAYS);

            sweep.run(List.of(first.series()), Set.of());

            assertThat(removed.stream().allMatch(piece -> piece % 2 == 1)).isTrue();
            assertThat(sweep.files()).isEqualTo(removed.cardinality()).isEqualTo(PIECES / 2);
            assertThat(sweep.keptBytes()).containsEntry(first.series(), PIECES / 2L);
        }

        private ObjectStore withList() {
            return (ObjectStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ObjectStore.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "pieces" -> withPieces();
                        case "readExpecting" -> Optional.of(Files.newInputStream(list));
                        default -> method.invoke(location.store, arguments);
                    });
        }

        private ObjectStore withPieces() {
            return (ObjectStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("tryDelete")) {
                            return arguments[0];
                        }
                        if (method.getName().equals("delete")) {
                            long number = PieceName.parse((ObjectName) arguments[0])
                                    .orElseThrow()
                                    .number();
                            synchronized (removed) {
                                removed.set((int) (number / STEP));
                            }
                            return null;
                        }
                        if (method.getName().equals("forEach")
                                && arguments[0].equals(List.of(PieceName.prefix(first.series())))) {
                            listPieces((ObjectStore.Visitor) arguments[1]);
                            return null;
                        }
                        return method.invoke(location.store.pieces(), arguments);
                    });
        }

        private void listPieces(ObjectStore.Visitor visitor) throws IOException {
            for (int piece = 0; piece < PIECES; piece++) {
                if (!removed.get(piece)) {
                    visitor.visit(new StoredObject(
                            first.withNumber((long) piece * STEP).file(), 1, "v1"));
                }
            }
        }
    }
}
