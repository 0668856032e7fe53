import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

public class NotesNode {

    private static Connection database;

    public static void main(String[] notes) throws Exception {
        Path data = Files.createDirectories(Path.of("disk/data"));
        // Do this before you open the engine. It repairs a restore that a crash has interrupted.
        DirectoryTables tables = DirectoryTables.oneTable(data, table -> closeEngine(), table -> openEngine()).open();
        openEngine();
        for (String note : notes) {
            add(note);
        }

        Settings settings = Settings.fromEnvironment(System.getenv());
        Backups backups = Backups.builder(
                        "node-1", // the node id: different for each node, and the same after a restart
                        "notes", "1.0", // the name and version of your product
                        tables, tables, // what to back up, and where to restore it
                        Path.of("disk/ops")) // the state directory, where Outrigger records its jobs
                .settings(settings)
                .open();
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 8080)
                .whenDrained(NotesNode::closeEngine)
                .install(backups)
                .settings(settings)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        Thread.currentThread().join();
    }

    static synchronized void add(String note) throws SQLException, InterruptedException {
        while (database.isClosed()) {
            NotesNode.class.wait(); // A backup or a restore has closed the engine.
        }
        try (var insert = database.prepareStatement("INSERT INTO notes VALUES (?)")) {
            insert.setString(1, note);
            insert.execute();
        }
    }

    static synchronized void openEngine() throws SQLException {
        database = DriverManager.getConnection("jdbc:h2:./disk/data/notes;DB_CLOSE_ON_EXIT=FALSE");
        try (var sql = database.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS notes (note VARCHAR)");
            var all = sql.executeQuery("SELECT LISTAGG(note, ', ') FROM notes");
            all.next();
            System.out.println("Notes: " + all.getString(1));
        }
        NotesNode.class.notifyAll();
    }

    static synchronized void closeEngine() throws SQLException {
        database.close();
    }
}
