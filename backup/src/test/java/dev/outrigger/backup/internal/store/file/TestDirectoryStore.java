package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.nio.file.Path;
import java.util.List;

/** Opens stores in a test's directory. */
public final class TestDirectoryStore {

    private TestDirectoryStore() {}

    /** Opens a new store under a root, as another process would. The directory need not exist. */
    public static ObjectStore open(Path root) {
        FileLocation location = (FileLocation) Location.parse(root + "/node/backups");
        return new DirectoryStore(location, AllowedLocations.of(List.of(Location.parse(root.toString()))));
    }
}
