package dev.outrigger.example.kv;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.example.kv.store.Store;
import dev.outrigger.example.kv.store.StoreBackups;
import dev.outrigger.secrets.SecretStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Configures the backup and the restore of a node's tables. */
final class NodeBackups {

    private static final String PRODUCT = "kv-node";

    private NodeBackups() {}

    /**
     * Creates the backup component. The caller starts it when the store is open.
     *
     * @param secrets the store of the S3 keys; without it the AWS SDK looks for them in its default places
     * @param settings changes the other settings
     * @throws IllegalArgumentException if a location or the endpoint is invalid
     * @throws IOException if the directory for backups or the id of the node cannot be created
     */
    static Backups open(
            BackupOptions options,
            String version,
            Store store,
            Optional<? extends SecretStore> secrets,
            Consumer<BackupsBuilder> settings)
            throws IOException {
        StoreBackups tables = new StoreBackups(store);
        Path data = store.directory().path();
        String id = NodeId.loadOrCreate(data, BackupWriter.derive(data));
        BackupsBuilder builder = Backups.builder(id, PRODUCT, version, tables, tables, data.resolve("ops"))
                .startedEmpty(!store.directory().hasDatabase())
                .startedByHost();
        options.applyTo(builder, data, secrets);
        settings.accept(builder);
        return builder.open();
    }
}
