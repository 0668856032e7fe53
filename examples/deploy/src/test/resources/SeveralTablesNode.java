import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Takes the place of the program of the Kubernetes tutorial. It appends each note to three tables, and creates those that are missing. */
public class SeveralTablesNode {

    private static final Path DATA = Path.of("disk/data");
    private static final List<String> TABLES = List.of("a", "b", "c");

    public static void main(String[] args) throws Exception {
        String name = System.getenv("POD_NAME");
        Settings settings = Settings.fromEnvironment(System.getenv());
        DirectoryTables tables = DirectoryTables.builder(Files.createDirectories(DATA), table -> {}, table -> {})
                .open();
        add("");
        Backups backups = Backups.builder(name, "my-node", "1.0", tables, tables, Path.of("disk/ops"))
                .settings(settings)
                .open();
        OpsSidecar.builder(name)
                .route(Route.get("/notes").handledBy(request -> Response.text(200, all())))
                .route(Route.writing(Method.POST, "/notes").handledBy(request -> {
                    add(JsonBody.read(request, json -> json.string("note")));
                    return Response.empty(204);
                }))
                .install(backups)
                .settings(settings)
                .start();
        Thread.currentThread().join();
    }

    private static void add(String note) throws IOException {
        for (String table : TABLES) {
            Files.writeString(Files.createDirectories(DATA.resolve(table)).resolve("notes"), note, CREATE, APPEND);
        }
    }

    private static String all() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String table : TABLES) {
            all.append(table).append(Files.readString(DATA.resolve(table).resolve("notes")));
        }
        return all.toString();
    }
}
