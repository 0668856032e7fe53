package dev.outrigger.example.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A process that stores one value, with the manual's recipe for its engine. Its requests use the manual's guard. Its check, its shard provider
 * and its gauge ask the engine directly, as in a host that was written in a hurry.
 */
abstract class HurriedHost<E extends AutoCloseable> {

    static final Duration INTERVAL = Duration.ofMillis(50);

    final EngineGuard<E> guard = new EngineGuard<>();
    final Path data;

    HurriedHost(Path data) {
        this.data = data;
    }

    /** @param arguments {@code RocksDB} or {@code H2}, and the directory of the node. The file {@code port} appears in it */
    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[1]);
        Path data = home.resolve("data");
        (arguments[0].equals("H2") ? new WithH2(data) : new WithRocksDb(data)).start(home);
    }

    abstract DirectoryTablesBuilder recipe(DirectoryTablesBuilder tables);

    abstract E open() throws Exception;

    abstract void write(E engine, String value) throws Exception;

    abstract String read(E engine) throws Exception;

    /** Asks the engine without the guard. */
    abstract long size() throws Exception;

    private void start(Path home) throws Exception {
        DirectoryTables tables = recipe(
                        DirectoryTables.oneTable(data, table -> guard.close(), table -> guard.open(this::open)))
                .open();
        guard.open(this::open);
        Backups backups = Backups.builder("node-1", "hurried", "1.0", tables, tables, home.resolve("ops"))
                .root("file://" + Files.createDirectories(home.resolve("backups")))
                .open();
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check("engine", CheckOptions.liveness().interval(INTERVAL).timeout(Duration.ofSeconds(10)), () -> {
                    size();
                    return HealthResult.healthy();
                })
                .shards(shards())
                .metrics(MetricsSource.of("engine", List.of(MetricFamily.gauge("keys", "Keys.", this::gauge))))
                .route(Route.get("/value").handledBy(request -> Response.text(200, guard.use(this::read))))
                .route(Route.writing(Method.POST, "/value")
                        .handledBy(request -> guard.use(engine -> {
                            write(engine, request.query().first("is").orElseThrow());
                            return Response.text(200, "OK");
                        })))
                .install(backups)
                .whenDrained(() -> {
                    guard.close();
                    LockSupport.parkNanos(INTERVAL.multipliedBy(4).toNanos()); // The host has more to close.
                    System.out.println("stopped in order");
                })
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        Files.move(
                Files.writeString(
                        home.resolve("port.new"), "" + sidecar.address().getPort()),
                home.resolve("port"));
    }

    private long gauge() {
        try {
            return size();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private ShardProvider shards() {
        return new ShardProvider() {
            @Override
            public int totalShards() {
                return 1;
            }

            @Override
            public void visitShards(ShardVisitor visitor) throws Exception {
                size();
                ShardState.unreplicated(0, ShardStatus.HEALTHY).accept(visitor);
            }

            @Override
            public void onChange(Runnable changed) {
                Executors.newSingleThreadScheduledExecutor(task -> {
                            Thread thread = new Thread(task);
                            thread.setDaemon(false); // Also keeps the process alive.
                            return thread;
                        })
                        .scheduleAtFixedRate(changed, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        };
    }

    private static final class WithRocksDb extends HurriedHost<RocksDB> {

        private static final byte[] KEY = {1};

        private final Options options = new Options().setCreateIfMissing(true);
        private volatile RocksDB database;

        WithRocksDb(Path data) {
            super(data);
        }

        @Override
        DirectoryTablesBuilder recipe(DirectoryTablesBuilder tables) {
            return Recipes.rocksDb(tables, table -> database);
        }

        @Override
        RocksDB open() throws RocksDBException {
            database = RocksDB.open(options, data.toString());
            return database;
        }

        @Override
        void write(RocksDB engine, String value) throws RocksDBException {
            engine.put(KEY, value.getBytes(UTF_8));
        }

        @Override
        String read(RocksDB engine) throws RocksDBException {
            return new String(engine.get(KEY), UTF_8);
        }

        @Override
        long size() throws RocksDBException {
            return database.getLongProperty("rocksdb.estimate-num-keys");
        }
    }

    private static final class WithH2 extends HurriedHost<Connection> {

        WithH2(Path data) {
            super(data);
        }

        @Override
        DirectoryTablesBuilder recipe(DirectoryTablesBuilder tables) {
            return Recipes.h2(tables, guard.lock.writeLock());
        }

        @Override
        Connection open() throws SQLException {
            Connection connection = connect();
            try (Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE IF NOT EXISTS entries (id INT PRIMARY KEY, content VARCHAR)");
            }
            return connection;
        }

        private Connection connect() throws SQLException {
            return DriverManager.getConnection("jdbc:h2:file:" + data.resolve("app") + ";DB_CLOSE_ON_EXIT=FALSE");
        }

        @Override
        void write(Connection engine, String value) throws SQLException {
            try (Statement statement = engine.createStatement()) {
                statement.execute("MERGE INTO entries VALUES (1, " + statement.enquoteLiteral(value) + ")");
            }
        }

        @Override
        String read(Connection engine) throws SQLException {
            return first(engine, "SELECT content FROM entries");
        }

        @Override
        long size() throws SQLException {
            try (Connection own = connect()) {
                return Long.parseLong(first(own, "SELECT COUNT(*) FROM entries"));
            }
        }

        private static String first(Connection connection, String query) throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(query)) {
                rows.next();
                return rows.getString(1);
            }
        }
    }
}
