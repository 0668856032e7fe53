package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Several large uploads at once by a process with a heap of 64 MiB. The parts of one of them do not fit into memory. Each upload has 256 MiB;
 * {@code -Dupload.mebibytes=100000} makes it larger.
 */
@Tag("slow")
class LargeUploadTest {

    private static final int UPLOADS = 3;
    private static final int MAX_PARTS = 20;

    @TempDir
    private Path directory;

    @Test
    void aSmallHeapIsEnoughForLargeUploads() throws Exception {
        long bytes = Long.getLong("upload.mebibytes", 256) << 20;
        try (CountingS3Server server = CountingS3Server.start(MAX_PARTS)) {
            Process uploader = ChildJvm.of(Uploader.class, server.endpoint(), directory, bytes)
                    .options("-Xmx64m", "-XX:MaxDirectMemorySize=4m")
                    .optimizing()
                    .processBuilder()
                    .redirectErrorStream(true)
                    .start();
            String output = new String(uploader.getInputStream().readAllBytes(), UTF_8);
            assertThat(uploader.waitFor()).as(output).isZero();
            StressRun.print(output);
            assertThat(server.objects()).hasSize(UPLOADS);
            assertThat(server.objects().values()).allSatisfy(object -> {
                assertThat(object.bytes()).isEqualTo(bytes);
                assertThat(object.parts()).hasSizeBetween(MAX_PARTS - 1, MAX_PARTS);
            });
        }
        assertThat(directory).isEmptyDirectory();
    }

    /** The process with a small heap. */
    static final class Uploader {

        private static final int PIECE_BYTES = 128 << 10;

        private Uploader() {}

        public static void main(String[] arguments) throws Exception {
            long bytes = Long.parseLong(arguments[2]);
            PartBuffers buffers = new PartBuffers(Path.of(arguments[1]), MAX_PARTS);
            ExecutorService threads = Executors.newFixedThreadPool(UPLOADS);
            long begin = System.nanoTime();
            try (S3Connection connection = S3Connection.open(
                    S3ProxyClients.settings(URI.create(arguments[0])).build(),
                    buffers,
                    S3ProxyClients.NO_ENVIRONMENT,
                    System::nanoTime)) {
                ObjectStore store = new S3Store(connection, new S3Location("Old_Rules", ""));
                List<Future<StoredObject>> uploads = new ArrayList<>();
                for (int i = 0; i < UPLOADS; i++) {
                    ObjectName name = new ObjectName("shard-" + i);
                    uploads.add(threads.submit(() -> upload(store, name, bytes)));
                }
                for (Future<StoredObject> upload : uploads) {
                    upload.get();
                }
            } finally {
                threads.shutdownNow();
            }
            long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
            StressRun.print(UPLOADS + " uploads of " + (bytes >> 20) + " MiB: " + millis + " ms");
        }

        private static StoredObject upload(ObjectStore store, ObjectName name, long bytes) throws IOException {
            byte[] piece = new byte[PIECE_BYTES];
            new Random(bytes).nextBytes(piece);
            try (ObjectSink sink = store.create(name, bytes)) {
                for (long left = bytes; left > 0; left -= PIECE_BYTES) {
                    sink.write(piece, 0, (int) Math.min(left, PIECE_BYTES));
                }
                return sink.commit();
            }
        }
    }
}
