import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTables.TableAction;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;

class NodeWithDirectories {

    static OpsSidecar start(Path data, TableAction close, TableAction open, String root, int port) throws IOException {
        DirectoryTables tables = DirectoryTables.oneTable(data, close, open).open();
        // Open the engine here, not earlier: the line above repairs a restore that a crash has interrupted.
        Backups backups = Backups.builder("node-1", "my-store", "1.0", tables, tables, data.resolveSibling("ops"))
                .root(root) // an existing directory for backups, such as /var/backups
                .settings(Settings.fromEnvironment(System.getenv()))
                .open();
        return OpsSidecar.builder("node-1").listen("127.0.0.1", port).install(backups).start();
    }
}
