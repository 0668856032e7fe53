package dev.outrigger.example.hosts;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * An entity that counts. Its journal has one byte for each increment, and it replays the journal wherever it starts. Each counter is a
 * shard of its own, so a shard answers nothing during that replay.
 */
final class Counter {

    static final EntityTypeKey<Request> TYPE = EntityTypeKey.create(Request.class, "counter");

    private Counter() {}

    /** Asks for the value of a counter, after an optional increment. */
    public record Request(String name, boolean increment, ActorRef<Long> replyTo) {}

    /**
     * Starts the shard region of this member, and returns it.
     *
     * @param replayed gets the bytes that each counter has read, for as long as it replays
     */
    static ActorRef<Request> startRegion(ActorSystem<?> system, Path journals, Map<String, Long> replayed) {
        return ClusterSharding.get(system)
                .init(Entity.of(TYPE, entity -> start(entity.getEntityId(), journals, replayed))
                        .withEntityProps(DispatcherSelector.blocking())
                        .withMessageExtractor(new ShardPerCounter()));
    }

    private static Behavior<Request> start(String name, Path journals, Map<String, Long> replayed) {
        Path journal = journals.resolve(name);
        return Behaviors.setup(context -> counting(journal, replay(name, journal, replayed)));
    }

    private static long replay(String name, Path journal, Map<String, Long> replayed) throws IOException {
        long value = 0;
        replayed.put(name, value);
        try (InputStream events = Files.newInputStream(journal)) {
            byte[] buffer = new byte[8192];
            for (int read = events.read(buffer); read >= 0; read = events.read(buffer)) {
                value += read;
                replayed.put(name, value);
            }
            return value;
        } catch (NoSuchFileException newCounter) {
            return 0;
        } finally {
            replayed.remove(name);
        }
    }

    private static Behavior<Request> counting(Path journal, long value) {
        return Behaviors.receiveMessage(request -> {
            if (!request.increment()) {
                request.replyTo().tell(value);
                return Behaviors.same();
            }
            Files.write(journal, new byte[] {'+'}, CREATE, APPEND);
            request.replyTo().tell(value + 1);
            return counting(journal, value + 1);
        });
    }

    private static final class ShardPerCounter extends ShardingMessageExtractor<Request, Request> {

        @Override
        public String entityId(Request request) {
            return request.name();
        }

        @Override
        public String shardId(String entityId) {
            return entityId;
        }

        @Override
        public Request unwrapMessage(Request request) {
            return request;
        }
    }
}
