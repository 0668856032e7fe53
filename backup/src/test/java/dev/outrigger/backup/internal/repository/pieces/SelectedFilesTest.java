package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.archive.ArchiveHeader;
import dev.outrigger.backup.internal.format.archive.EmptyDirectories;
import dev.outrigger.backup.internal.format.archive.KnownFileSkipping;
import dev.outrigger.backup.internal.format.archive.ShardArchiveReader;
import dev.outrigger.backup.internal.format.archive.ShardArchiveWriter;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.TarSink;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.ChunkPool;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads some files of a shard in pieces, and compares the fetched pieces with where the writer has put the entries. */
class SelectedFilesTest {

    private static final int PIECE_BYTES = 64 << 10;
    private static final String HEADER = "__outrigger_metadata__.json";
    private static final String LIST = "__outrigger_files__.json";
    private static final String CHECKSUMS = "__outrigger_checksums__.json";

    private final Random random = Seeds.newRandom();
    private final MemoryStore location = new MemoryStore();
    private final Map<String, byte[]> contents = new TreeMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Piece> pieces = new ArrayList<>();
    private final List<String> fetched = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private PieceStore store;
    private ManifestShard shard;
    private List<String> emptyDirectories = List.of();

    /** Changes each header before it is stored. */
    private UnaryOperator<byte[]> headers = header -> header;

    /** Changes the content of the entries after the writer has computed their checksums. */
    private UnaryOperator<byte[]> chunks = chunk -> chunk;

    /** The place of an entry in the tar, without its padding. */
    private record Entry(String name, long start, long end) {}

    @BeforeEach
    void createStore() throws IOException {
        store = new PieceStore(location, ManifestSigner.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachFileCostsItsOwnPiecesAndThoseOfTheListAndTheChecksums(boolean withEmptyDirectories) throws Exception {
        int[] lengths = {0, 1, 512, 9_000, PIECE_BYTES / 4, PIECE_BYTES, 2 * PIECE_BYTES - 1, 12 * PIECE_BYTES + 1};
        for (int i = 0; i < 40; i++) {
            add("data/" + i, lengths[random.nextInt(lengths.length)]);
        }
        if (withEmptyDirectories) {
            emptyDirectories = List.of("empty", "leer/grün", "e".repeat(200));
        }
        write();

        for (String path : contents.keySet()) {
            assertExtracts(path);
            assertFetched(entry(HEADER, 0), entry(path, 0), entry(CHECKSUMS, 0));
        }
    }

    @Test
    void aFileIsFoundBehindLongNamesAndNamesThatAreNotAscii() throws Exception {
        for (int length : new int[] {98, 99, 100, 101, 255}) {
            add("n".repeat(length), 20_000);
            add("d".repeat(250) + "/" + "f".repeat(length), 700);
        }
        add("grün", 20_000);
        add("数据/文件/😀", 3);
        add(("ü".repeat(100) + "/").repeat(3) + "deep", 20_000);
        add("\uFFFD", 20_000);
        add("😀", 20_000);
        write();

        for (String path : contents.keySet()) {
            List<String> found = new ArrayList<>();
            // The name need not be possible in the locale of this process. The reader compares the checksum anyway.
            read(ArchiveDestination.discarding()
                    .filtered((name, bytes) -> found.add(name))
                    .only(Set.of(path)));

            assertThat(found).containsExactly(path);
            assertFetched(entry(HEADER, 0), entry(path, 0), entry(CHECKSUMS, 0));
        }
    }

    @Test
    void severalFilesAreReadInOnePassAndNoPieceTwice() throws Exception {
        IntStream.range(10, 60).forEach(i -> add("d" + i / 10 + "/" + i, i % 3 == 0 ? 100_000 : 3_000));
        write();
        String[] paths = contents.keySet().stream()
                .filter(path -> path.startsWith("d2/") || path.endsWith("7"))
                .toArray(String[]::new);

        assertExtracts(paths);

        assertFetched(Stream.concat(Stream.of(HEADER, CHECKSUMS), Stream.of(paths))
                .map(name -> entry(name, 0))
                .toArray(Entry[]::new));
    }

    @Test
    void onlyTheListsUpToThatOfTheFileAreRead() throws Exception {
        // Names of this length make three batches.
        IntStream.range(10_000, 18_000).forEach(i -> add("x".repeat(90) + i, 10));
        write();
        List<String> paths = List.copyOf(contents.keySet());
        String first = paths.getFirst();
        String endOfBatch =
                entries.get(entries.indexOf(entry(CHECKSUMS, 0)) - 1).name();
        String middle = paths.get(5_000);
        String last = paths.getLast();
        Entry[] toSecondBatch = {entry(HEADER, 0), entry(CHECKSUMS, 0), entry(LIST, 0)};

        assertExtracts(endOfBatch);
        assertFetched(entry(HEADER, 0), entry(endOfBatch, 0), entry(CHECKSUMS, 0));
        assertExtracts(middle);
        assertFetched(toSecondBatch, entry(middle, 0), entry(CHECKSUMS, 1));
        assertExtracts(first, last);
        assertFetched(
                toSecondBatch,
                entry(first, 0),
                entry(CHECKSUMS, 1),
                entry(LIST, 1),
                entry(last, 0),
                entry(CHECKSUMS, 2));
        assertThat(extract(middle + "-other")).isEmptyDirectory();
        assertFetched(toSecondBatch);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "data", "data/", "data/b2", "empty", "empty/", "z", "../data/b", HEADER})
    void aShardWithoutTheFileCostsOnlyItsList(String path) throws Exception {
        emptyDirectories = List.of("empty");
        writeThreeFiles();

        assertThat(extract(path)).isEmptyDirectory();

        assertFetched(entry(HEADER, 0));
    }

    @Test
    void aDamagedPieceCostsOnlyTheFilesThatNeedIt() throws Exception {
        writeThreeFiles();
        List<Piece> needed = piecesOf(entry(HEADER, 0), entry("data/b", 0), entry(CHECKSUMS, 0));

        for (Piece piece : pieces) {
            byte[] intact = location.pieces().read(piece.name().file(), 1 << 20).orElseThrow();
            byte[] flipped = intact.clone();
            flipped[flipped.length - 1] ^= 1;
            // A decoder ignores this bit of a frame's header (RFC 8878), so only the hash of the piece shows it.
            byte[] unusedBit = intact.clone();
            unusedBit[4] ^= 0x10;
            for (byte[] damaged : List.of(flipped, unusedBit)) {
                location.pieces().changeUnnoticed(piece.name().file(), damaged);
                if (needed.contains(piece)) {
                    assertThatThrownBy(() -> extract("data/b")).isInstanceOf(CorruptArchiveException.class);
                } else {
                    assertExtracts("data/b");
                }
            }
            location.pieces().changeUnnoticed(piece.name().file(), intact);
        }
        assertThat(needed).hasSizeBetween(5, pieces.size() - 6);
    }

    @Test
    void aFileIsComparedWithItsChecksum() throws Exception {
        chunks = chunk -> Arrays.equals(chunk, contents.get("short")) ? new byte[chunk.length] : chunk;
        add("short", 100);
        writeThreeFiles();

        assertThatThrownBy(() -> extract("short"))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageContaining("does not match its checksum");
        assertExtracts("data/b");
    }

    @Test
    void anEntryWithAnotherNameIsNotTakenForTheFile() throws Exception {
        headers = header -> {
            byte[] swapped = header.clone();
            if (header[0] == 'd' && header[5] == 'b') { // The sum of the bytes stays valid.
                swapped[0] = 'b';
                swapped[5] = 'd';
            }
            return swapped;
        };
        writeThreeFiles();

        assertThatThrownBy(() -> extract("data/b"))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageContaining("where its list puts it");
    }

    private void add(String path, int bytes) {
        contents.put(path, new byte[bytes]);
        random.nextBytes(contents.get(path));
    }

    private void writeThreeFiles() throws Exception {
        Stream.of("data/a", "data/b", "data/c").forEach(path -> add(path, 3 * PIECE_BYTES - 100));
        write();
    }

    private void write() throws Exception {
        List<ShardFile> files = contents.entrySet().stream()
                .map(file -> new ShardFile(
                        file.getKey(), file.getValue().length, () -> new ByteArrayInputStream(file.getValue())))
                .toList();
        ArchiveHeader header = new ArchiveHeader(
                "notes",
                "1.0",
                TestLocation.START,
                TestLocation.NODE,
                new TableName("notes"),
                ShardDescription.of(0),
                EmptyDirectories.of(emptyDirectories, files));
        ShardArchiveWriter archive = new ShardArchiveWriter(Compression.DEFAULT, Recipients.NONE, TransferControl.NONE);
        TestLocation node = new TestLocation(directory);
        node.pieces = new PieceSettings((at, rule) -> 5, PIECE_BYTES, directory.resolve("spool"));
        SeriesMarkName.Member member = new SeriesMarkName.Member(new SeriesId("0123456789ab"), new BackupId("b1"));
        try (PieceWorkers workers = new PieceWorkers(node.context(), location.sendLimits(), 1);
                PieceListing readable = new PieceListing(directory.resolve("spool"));
                PieceWriter writer =
                        new PieceWriter(node.context(), store, workers, member, Recipients.NONE, JobControl.NONE)) {
            ArchiveSummary summary = writer.write(
                    Optional.empty(),
                    readable,
                    ShardArchiveWriter.tarBytes(files),
                    tar -> archive.write(new RecordingSink(tar), header, files, KnownFileSkipping.NONE));
            ObjectName list = new ObjectName("b1.pieces");
            try (ObjectSink sink = location.create(list, summary.bytes())) {
                writer.writeList(sink);
                sink.commit();
            }
            shard = ManifestShard.of(
                    header.shard(), list, summary, Recipients.NONE, TestLocation.NODE, Optional.of(writer.pieces()));
        }
        try (PieceListReader list = store.list(shard)) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                pieces.add(piece.get());
            }
        }
        location.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                if (operation == MemoryStore.Operation.READ && name.endsWith(".zst")) {
                    fetched.add(name.substring(name.indexOf('/') + 1));
                }
            }
        });
    }

    /** Reads ahead, as from a bucket. */
    private void read(ArchiveDestination destination) throws Exception {
        fetched.clear();
        ObjectStore.ReadAhead limits = new ObjectStore.ReadAhead(new Semaphore(8), new ChunkPool(PIECE_BYTES, 1 << 20));
        PieceReadQueue queue = new PieceReadQueue(store, store.list(shard), piece -> true, limits);
        try (PieceInput in = new PieceInput(store, queue, stored -> stored)) {
            ShardArchiveReader.read(in, shard.summary(), destination, TransferControl.NONE);
        }
    }

    private Path extract(String... paths) throws Exception {
        Path out = Files.createTempDirectory(directory, "out");
        read(ArchiveDestination.directory(out).only(Set.of(paths)));
        return out;
    }

    private void assertExtracts(String... paths) throws Exception {
        Path out = extract(paths);
        try (Stream<Path> all = Files.walk(out)) {
            assertThat(all.filter(Files::isRegularFile)).hasSize(paths.length);
        }
        for (String path : paths) {
            assertThat(Files.readAllBytes(out.resolve(path))).as(path).isEqualTo(contents.get(path));
        }
    }

    private Entry entry(String name, int occurrence) {
        return entries.stream()
                .filter(entry -> entry.name().equals(name))
                .toList()
                .get(occurrence);
    }

    private List<Piece> piecesOf(Entry... needed) {
        List<Piece> found = new ArrayList<>();
        long offset = 0;
        for (Piece piece : pieces) {
            long start = offset;
            if (Stream.of(needed).anyMatch(entry -> entry.start() < start + piece.rawBytes() && start < entry.end())) {
                found.add(piece);
            }
            offset += piece.rawBytes();
        }
        return found;
    }

    private void assertFetched(Entry[] some, Entry... more) {
        assertFetched(Stream.concat(Stream.of(some), Stream.of(more)).toArray(Entry[]::new));
    }

    private void assertFetched(Entry... needed) {
        assertThat(fetched)
                .containsExactlyInAnyOrderElementsOf(piecesOf(needed).stream()
                        .map(piece -> piece.name().file().value())
                        .toList());
    }

    /** Notes the place of each entry. */
    private final class RecordingSink implements TarSink {

        private final TarSink sink;
        private long offset;

        RecordingSink(TarSink sink) {
            this.sink = sink;
        }

        @Override
        public void beginEntry(String name, byte[] header, long contentBytes) throws IOException {
            entries.add(new Entry(name, offset, offset + header.length + contentBytes));
            offset = entries.getLast().end();
            sink.beginEntry(name, headers.apply(header), contentBytes);
        }

        @Override
        public void write(byte[] buffer, int length) throws IOException {
            sink.write(chunks.apply(Arrays.copyOf(buffer, length)), length);
        }

        @Override
        public void endEntry(byte[] padding) throws IOException {
            offset += padding.length;
            sink.endEntry(padding);
        }

        @Override
        public void separate() throws IOException {
            sink.separate();
        }

        @Override
        public ArchiveSummary finish(byte[] end, long rawBytes, long count) throws IOException {
            return sink.finish(end, rawBytes, count);
        }
    }
}
