package dev.outrigger.example.hosts;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Like the log of Kafka: segments that stay open, and are written at a position rather than opened for appending, and an index that is mapped. */
final class SegmentLogEngine implements Engine {

    private static final int SEGMENT_RECORDS = 4_000;

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.segmentLog(store.tables(), store.lock);
    }

    @Override
    public Table open(Path directory) throws IOException {
        MappedByteBuffer index;
        try (FileChannel file = FileChannel.open(directory.resolve("index"), CREATE, READ, WRITE)) {
            index = file.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
        FileChannel lockFile = FileChannel.open(directory.resolve(".lock"), CREATE, WRITE);
        lockFile.lock();
        return new Table() {
            private final List<FileChannel> segments = new ArrayList<>();
            private FileChannel segment = openSegment(index.getLong(0));

            private FileChannel openSegment(long id) throws IOException {
                segments.add(FileChannel.open(segmentOf(directory, id), CREATE, READ, WRITE));
                return segments.get(segments.size() - 1);
            }

            @Override
            public void write(long firstId, int count, Runnable beforeCommit) throws IOException {
                for (long id = firstId; id < firstId + count; id++) {
                    if (id % SEGMENT_RECORDS == 0) {
                        segment = openSegment(id);
                    }
                    for (ByteBuffer value = ByteBuffer.wrap(Engine.value(id)); value.hasRemaining(); ) {
                        segment.write(value, segment.size());
                    }
                }
                beforeCommit.run();
                index.putLong(0, firstId + count);
            }

            @Override
            public void close() throws IOException {
                for (FileChannel open : segments) {
                    open.close();
                }
                lockFile.close();
            }
        };
    }

    private static Path segmentOf(Path directory, long id) {
        return directory.resolve(id / SEGMENT_RECORDS + ".log");
    }

    @Override
    public long check(Path directory) throws IOException {
        long count =
                ByteBuffer.wrap(Files.readAllBytes(directory.resolve("index"))).getLong();
        for (long first = 0; first < count; first += SEGMENT_RECORDS) {
            try (InputStream segment = Files.newInputStream(segmentOf(directory, first))) {
                for (long id = first; id < Math.min(count, first + SEGMENT_RECORDS); id++) {
                    byte[] value = Engine.value(id);
                    assertThat(segment.readNBytes(value.length)).isEqualTo(value);
                }
                assertThat(segment.read()).as("the end of a segment").isNegative();
            }
        }
        return count;
    }

    @Override
    public String[] lockedFiles() {
        return new String[] {".lock"};
    }

    @Override
    public String toString() {
        return "segment log";
    }
}
