import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.sqlite.SQLiteConnection;

class Notes {

    private final Path file;
    private Connection database;

    Notes(Path directory) {
        file = directory.resolve("notes.db");
    }

    synchronized void open() throws SQLException {
        database = DriverManager.getConnection("jdbc:sqlite:" + file.toUri() + "?journal_mode=WAL");
        try (var sql = database.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS notes (note TEXT)");
        }
    }

    synchronized void close() throws SQLException {
        if (database != null) {
            database.close();
        }
    }

    synchronized void add(String note) throws SQLException {
        try (var insert = database.prepareStatement("INSERT INTO notes VALUES (?)")) {
            insert.setString(1, note);
            insert.execute();
        }
    }

    synchronized String all() throws SQLException {
        try (var sql = database.createStatement()) {
            return sql.executeQuery("SELECT coalesce(group_concat(note, ', '), '') FROM notes").getString(1);
        }
    }

    void copyTo(Path directory) throws Exception {
        Path copy = Files.createDirectory(directory).resolve(file.getFileName());
        var complete = new AtomicBoolean();
        try (var target = (SQLiteConnection) DriverManager.getConnection("jdbc:sqlite:" + copy.toUri() + "?synchronous=OFF")) {
            // SQLite's backup API reads the live file into the copy, in one step.
            target.getDatabase().restore("main", file.toString(), (left, pages) -> complete.set(left == 0), 10, 3_000, -1);
        }
        if (!complete.get()) {
            throw new SQLException("Cannot copy " + file + ". It is missing, damaged or busy, or the disk is full");
        }
    }
}
