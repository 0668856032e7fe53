package dev.outrigger.backup;

import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.node.JobStores;
import dev.outrigger.backup.internal.replacement.ReplacementFile;
import dev.outrigger.backup.store.FileLocation;
import dev.outrigger.backup.store.Location;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Keeps the state and the backups out of the tables of the host, since a restore would replace them. */
final class OwnDirectories {

    private OwnDirectories() {}

    /** @throws IllegalArgumentException if the host has declared a table that contains one of them */
    static void reserve(BackupsBuilder settings) throws IOException {
        List<Location> locations = new ArrayList<>(settings.roots);
        locations.addAll(settings.policies.locations());
        for (TableLayout layout : List.of(TableLayout.of(settings.source), TableLayout.of(settings.target))) {
            for (Path directory : JobStores.directories(settings.stateDirectory)) {
                layout.reserve("the state of backups", directory);
            }
            layout.reserveFile(settings.stateDirectory.resolve(ReplacementFile.NAME));
            for (Location location : locations) {
                if (location instanceof FileLocation file) {
                    layout.reserve("backups", file.directory());
                }
            }
        }
    }
}
