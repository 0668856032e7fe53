package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;

/** Thrown before a table is written whose shards do not fit into the manifest. */
final class TooManyShardsException extends TableException {

    private static final long serialVersionUID = 1L;

    TooManyShardsException(TableName table, int shards) {
        super("The " + shards + " shards of table " + table
                + " do not fit into the manifest of this backup, which may have "
                + (ManifestCodec.MAX_BYTES_OF_ENTRIES >> 20)
                + " MiB. Back up fewer tables at once, with table_names.");
    }
}
