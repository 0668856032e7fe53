package dev.outrigger.example.kv.resp;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All commands by name. Runs the command of a request and turns every failure into an error reply. */
final class CommandTable {

    private static final Logger LOG = LoggerFactory.getLogger(CommandTable.class);
    private static final String UNKNOWN = "unknown";

    private final Map<String, CommandSpec> commands = new TreeMap<>();
    private final RequestObserver observer;

    CommandTable(List<CommandSpec> specs, RequestObserver observer) {
        this.observer = requireNonNull(observer, "observer");
        specs.forEach(this::add);
        add(new Introspection(Collections.unmodifiableMap(commands)).spec());
    }

    RedisMessage execute(Command command, Session session) {
        CommandSpec spec = commands.get(command.name());
        RedisMessage reply = spec == null ? unknownCommand(command, session) : run(spec, command, session);
        observer.onReply(
                spec == null ? UNKNOWN : spec.name(),
                System.nanoTime() - command.arrivedNanos(),
                reply instanceof ErrorRedisMessage);
        return reply;
    }

    /** Counts an error reply that is sent before any command is looked up. */
    void countRefusal() {
        observer.onReply(UNKNOWN, 0, true);
    }

    private void add(CommandSpec spec) {
        commands.put(spec.name().toUpperCase(Locale.ROOT), spec);
    }

    private static RedisMessage unknownCommand(Command command, Session session) {
        if (command.name().equals("POST") || command.name().equals("HOST:")) {
            // A web page can make a browser send HTTP to this port. Its body must not run as commands.
            session.requestClose();
            return Replies.error("ERR this is not an HTTP server");
        }
        return Replies.error("ERR unknown command '" + CommandException.sanitize(command.name()) + "'");
    }

    private static RedisMessage run(CommandSpec spec, Command command, Session session) {
        if (!spec.hasValidArity(command)) {
            return Replies.error("ERR wrong number of arguments for '" + spec.name() + "' command");
        }
        try {
            return spec.action().run(command, session);
        } catch (CommandException e) {
            return Replies.error(e.reply());
        } catch (StoreException e) {
            return storeError(e);
        } catch (RuntimeException e) {
            LOG.error("The command {} failed", spec.name(), e);
            return Replies.error("ERR internal error");
        }
    }

    private static RedisMessage storeError(StoreException e) {
        return switch (e.reason()) {
            case LOADING -> Replies.error("LOADING " + e.getMessage());
            case STALLED, UNCERTAIN -> Replies.error("TRYAGAIN " + e.getMessage());
            case SHARD_UNAVAILABLE, TABLE_MISSING -> Replies.error("CLUSTERDOWN " + e.getMessage());
            case CLOSED, REFUSED -> Replies.error("ERR " + e.getMessage());
            case FAILED, UNUSABLE -> Replies.error("MISCONF " + e.getMessage()); // the store has logged the reason once
        };
    }
}
