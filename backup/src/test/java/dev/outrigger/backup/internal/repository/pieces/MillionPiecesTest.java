package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.testing.OtherProcess;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard of a million pieces is written twice, by a process with a small heap. */
@Tag("slow")
@Tag("soak")
class MillionPiecesTest {

    private static final int PIECES = 1_000_000;

    /** These pieces are tiny. Real ones need 32 MiB more. */
    @Test
    void aListingOfAMillionPiecesConfirmsEachInHalfOfASmallHeap(@TempDir Path directory) throws Exception {
        assertThat(OtherProcess.errorInHeap(32, Writer.class, directory)).isEmpty();
    }

    /** The process. Its store keeps no piece: all have the same length, since they cannot be compressed. */
    static final class Writer {

        private volatile StoredObject last;

        public static void main(String[] arguments) throws Exception {
            Path directory = Path.of(arguments[0]);
            FileLocation location = (FileLocation) Location.parse(directory.toString());
            ObjectStore lists = DirectoryStore.open(location, AllowedLocations.of(List.of(location)));
            GeneratedShard shard = GeneratedShard.of(directory, new Writer().withPieces(lists), 1, PIECES);

            ManifestShard first = shard.write("b1", Optional.empty(), JobControl.NONE);
            ManifestShard second = shard.write("b2", Optional.of(first), JobControl.NONE);

            assertThat(second.pieces().orElseThrow().addedBytes()).isZero();
            assertThat(second.file().sha256()).isEqualTo(first.file().sha256());
        }

        private ObjectStore withPieces(ObjectStore lists) {
            return (ObjectStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {ObjectStore.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "pieces" -> proxy;
                        case "putPiece" ->
                            last = new StoredObject(
                                    (ObjectName) arguments[0], ((ChunkedBytes) arguments[1]).length(), "v1");
                        case "forEachReadable" -> {
                            if (last != null) {
                                listFrom(
                                        0,
                                        PieceName.parse(last.name())
                                                .orElseThrow()
                                                .groupPrefix(),
                                        (ObjectStore.Visitor) arguments[1]);
                            }
                            yield null;
                        }
                        case "status" -> throw new AssertionError("a request for " + arguments[0]);
                        default -> method.invoke(lists, arguments);
                    });
        }

        /** Lists ten numbers, and after each those that begin with its digits. */
        private void listFrom(int first, String prefix, ObjectStore.Visitor visitor) throws IOException {
            for (int number = first; number < Math.min(first + 10, PIECES); number++) {
                visitor.visit(new StoredObject(new ObjectName(prefix + number + ".zst"), last.bytes(), last.version()));
                if (number > 0) {
                    listFrom(10 * number, prefix, visitor);
                }
            }
        }
    }
}
