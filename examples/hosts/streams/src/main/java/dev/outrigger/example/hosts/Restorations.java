package dev.outrigger.example.hosts;

import dev.outrigger.shard.NamedShard;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** The stores that are being restored. Each has the name of its changelog's partition, since Streams does not tell its task. Thread-safe. */
final class Restorations implements StateRestoreListener {

    private record Progress(long start, long next, long end) {}

    private final Map<TopicPartition, Progress> changelogs = new ConcurrentHashMap<>();

    Stream<NamedShard> shards() {
        return changelogs.entrySet().stream().map(entry -> shard(entry.getKey(), entry.getValue()));
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        if (start < end) {
            changelogs.put(changelog, new Progress(start, start, end));
        }
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long offset, long records) {
        changelogs.computeIfPresent(changelog, (key, old) -> new Progress(old.start, offset + 1, old.end));
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long records) {
        changelogs.remove(changelog);
    }

    @Override
    public void onRestoreSuspended(TopicPartition changelog, String store, long records) {
        changelogs.remove(changelog);
    }

    private static NamedShard shard(TopicPartition changelog, Progress at) {
        return NamedShard.of(changelog.toString()).movable().recovering(at.next - at.start, at.end - at.start);
    }
}
