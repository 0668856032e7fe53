package dev.outrigger.backup.internal.restore;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.store.ObjectStore;
import java.io.IOException;

/** Opens stores of backups. */
@FunctionalInterface
public interface BackupStores {

    /** Opens the store at an allowed location; the caller closes it. */
    ObjectStore open(String location) throws IOException, RejectedRequestException;
}
