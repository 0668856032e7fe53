package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.file.internal.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A location, whose volume can be unmounted. The nodes then see the bare mount point, which keeps what they write there. */
final class Site {

    final Path directory;
    boolean isMounted = true;

    Site(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.createDirectories(other(false));
    }

    String url() {
        return "file://" + directory;
    }

    void toggleMount() throws IOException {
        Files.move(directory, other(isMounted));
        isMounted = !isMounted;
        Files.move(other(isMounted), directory);
    }

    private Path other(boolean mounted) {
        return directory.resolveSibling(directory.getFileName() + (mounted ? ".volume" : ".bare"));
    }

    Path manifest(String id) {
        return directory.resolve(new BackupNames(new BackupId(id)).manifest().value());
    }

    /** Returns the manifests of the backups that exist, by id. */
    Map<String, JsonObject> backups() throws IOException {
        Map<String, JsonObject> backups = new TreeMap<>();
        for (Path file : FileTree.list(directory)) {
            String name = file.getFileName().toString();
            if (!name.startsWith(".")
                    && BackupNames.idOfManifest(new ObjectName(name)).isPresent()) {
                JsonObject manifest = JsonReader.object(Files.readAllBytes(file));
                if (Set.of("completed", "partial").contains(manifest.string("status"))) {
                    backups.put(manifest.string("backup_id"), manifest);
                }
            }
        }
        return backups;
    }

    @Override
    public String toString() {
        return directory.getFileName().toString();
    }
}
