package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A file that stands in a manifest, lock or tombstone, parsed without the codecs of the product.
 *
 * @param shard whose piece list it is; empty for the metadata of the table
 * @param base64 its stored bytes
 */
record EmbeddedFile(ObjectName name, TableName table, Optional<Integer> shard, String base64) {

    /** Returns the embedded files of a document. A lock has them in the tables that it records as complete. */
    static List<EmbeddedFile> in(JsonObject document) {
        List<EmbeddedFile> files = new ArrayList<>();
        for (JsonObject table : document.objects(document.has("written") ? "written" : "tables")) {
            TableName name = new TableName(table.string("name"));
            table.optionalObject("metadata")
                    .flatMap(entry -> of(entry, name, Optional.empty()))
                    .ifPresent(files::add);
            for (JsonObject entry : table.objects("shards")) {
                of(entry, name, Optional.of((int) entry.longValue("id"))).ifPresent(files::add);
            }
        }
        return files;
    }

    private static Optional<EmbeddedFile> of(JsonObject entry, TableName table, Optional<Integer> shard) {
        return entry.optionalString("content")
                .map(content -> new EmbeddedFile(new ObjectName(entry.string("file")), table, shard, content));
    }

    byte[] stored() {
        return Base64.getDecoder().decode(base64);
    }

    /** Returns by how many bytes the file lengthens its document. */
    int documentBytes() {
        return (",\"content\":\"" + base64 + "\"").length();
    }
}
