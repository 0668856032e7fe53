package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.operation.replacement.LineageFile;
import dev.outrigger.backup.internal.operation.replacement.LineageMigration;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the state, the backups and the key files out of the tables of the host, since a restore would replace them. */
final class DirectoryOverlapCheck {

    private DirectoryOverlapCheck() {}

    /** @throws IllegalArgumentException if the host has declared a table that contains the state, backups or a key file */
    static void reserve(BackupsBuilder settings) throws IOException {
        List<Location> locations = new ArrayList<>(settings.roots);
        locations.addAll(settings.policies.locations());
        for (TableLayout layout : List.of(TableLayout.of(settings.source), TableLayout.of(settings.target))) {
            for (Path directory : JobStateStores.directories(settings.stateDirectory)) {
                layout.reserve("the state of backups", directory);
            }
            layout.reserveFile(settings.stateDirectory.resolve(LineageFile.NAME));
            new LineageMigration(settings.stateDirectory).oldFiles().forEach(layout::reserveFile);
            for (Location location : locations) {
                if (location instanceof FileLocation file) {
                    layout.reserve("backups", file.directory());
                }
            }
            for (KeyFile file : settings.keySources.files()) {
                requireOutside(layout, file);
            }
        }
    }

    private static void requireOutside(TableLayout layout, KeyFile file) throws IOException {
        Path directory = file.path().getParent();
        Optional<TableName> table = directory == null ? Optional.empty() : layout.tableAround(directory);
        if (table.isPresent()) {
            throw new IllegalArgumentException(file.name() + " is within table " + table.get()
                    + ", so a backup would copy it, and a restore remove it. Move the file out of the tables.");
        }
    }
}
