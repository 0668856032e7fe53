import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.util.Map;

/** The node that downgrade.sh runs with the jars of two versions. It ends with its standard input. */
class SeriesNode {

    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        String location = "file://" + home.resolve("backups");
        DirectoryTables tables = DirectoryTables.oneTable(home.resolve("data"), table -> {}, table -> {})
                .immutable(path -> path.endsWith(".sst"))
                .open();
        Backups backups = Backups.builder("node-1", "series-node", "1.0", tables, tables, home.resolve("ops"))
                .root(location)
                .policy(BackupPolicy.at(location).incremental(Integer.parseInt(arguments[1])))
                .settings(Settings.of(Map.of("backup-signing-key-file", home + "/key")))
                .open();
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .install(backups)
                .start()) {
            System.out.println("http:/" + sidecar.address() + " is open");
            System.in.readAllBytes();
        }
    }
}
