package dev.outrigger.example.hosts;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Slows down or blocks the consumer with which a node restores its stores, as a file says. Public because Kafka creates it. */
public final class RestoreBrake implements ConsumerInterceptor<byte[], byte[]> {

    static final String FILE = "brake.file";

    private Path file;

    enum Speed {
        FULL,
        /** Two batches a second. */
        SLOW,
        STUCK
    }

    static void set(Path file, Speed speed) throws IOException {
        Files.writeString(file, speed.name());
    }

    @Override
    public void configure(Map<String, ?> properties) {
        file = Path.of(properties.get(FILE).toString());
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> batch) {
        // Before it restores a window store, Streams reads the last record of each changelog.
        boolean onlyPeeks = batch.count() == batch.partitions().size();
        if (!onlyPeeks && !is(Speed.FULL)) {
            await().pollInterval(Duration.ofMillis(500)).forever().until(() -> is(Speed.SLOW) || is(Speed.FULL));
        }
        return batch;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}

    private boolean is(Speed speed) {
        try {
            return Files.readString(file).equals(speed.name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
