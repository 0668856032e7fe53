package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A database behind JDBC. Each transaction also updates a counter, so that old pages change while the file grows. */
abstract class SqlEngine implements Engine {

    abstract Connection connect(Path directory) throws SQLException;

    abstract void checkIntegrity(Path directory) throws Exception;

    /** Creates the tables {@code records} and {@code counter}, unless they exist. */
    void createTables(Statement statement) throws SQLException {
        statement.execute("CREATE TABLE IF NOT EXISTS records (id BIGINT PRIMARY KEY, content VARBINARY(1000))");
        statement.execute("CREATE TABLE IF NOT EXISTS counter AS SELECT CAST(0 AS BIGINT) AS total");
    }

    /** Stops an engine that keeps running without a connection. */
    void shutDown(Path directory) {}

    @Override
    public Table open(Path directory) throws SQLException {
        Connection connection = connect(directory);
        try (Statement statement = connection.createStatement()) {
            createTables(statement);
        }
        connection.setAutoCommit(false);
        return new Table() {
            @Override
            public void write(long firstId, int count, Runnable beforeCommit) throws SQLException {
                try (PreparedStatement insert = connection.prepareStatement("INSERT INTO records VALUES (?, ?)");
                        Statement update = connection.createStatement()) {
                    for (long id = firstId; id < firstId + count; id++) {
                        insert.setLong(1, id);
                        insert.setBytes(2, Engine.value(id));
                        insert.execute();
                    }
                    update.execute("UPDATE counter SET total = total + " + count);
                }
                beforeCommit.run();
                connection.commit();
            }

            @Override
            public void close() throws SQLException {
                connection.close();
                shutDown(directory);
            }
        };
    }

    @Override
    public long check(Path directory) throws Exception {
        checkIntegrity(directory);
        long count = 0;
        try (Connection connection = connect(directory);
                Statement statement = connection.createStatement()) {
            ResultSet records = statement.executeQuery("SELECT id, content FROM records ORDER BY id");
            while (records.next()) {
                assertThat(records.getLong(1)).isEqualTo(count);
                assertThat(records.getBytes(2)).isEqualTo(Engine.value(count++));
            }
            ResultSet counter = statement.executeQuery("SELECT total FROM counter");
            assertThat(counter.next()).isTrue();
            assertThat(counter.getLong(1)).isEqualTo(count);
        } finally {
            shutDown(directory);
        }
        return count;
    }
}
