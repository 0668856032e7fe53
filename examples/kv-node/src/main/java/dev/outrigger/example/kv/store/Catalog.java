package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The tables and their column families, stored as one record in the default column family. To write this record is what swaps tables. A
 * column family that it does not name is unused and is dropped at the next start.
 *
 * <p>Without a record, the catalog has the routed tables in their first column families.
 *
 * <pre>
 *   {"version":1,"tables":{"lower":{"first_slot":0,"last_slot":511,"generation":3,"families":["slot-0000-g3",…],"restore":"r-17"},…}}
 * </pre>
 *
 * @param entries the tables, sorted by name
 */
record Catalog(List<CatalogEntry> entries) {

    /** The key of the record in the default column family. */
    static final byte[] KEY = "catalog".getBytes(UTF_8);

    private static final int VERSION = 1;

    Catalog {
        entries = entries.stream()
                .sorted(Comparator.comparing(CatalogEntry::name))
                .toList();
    }

    /**
     * Reads the record.
     *
     * @throws StoreException if the record is malformed
     */
    static Catalog read(RocksDB rocks) throws RocksDBException {
        byte[] record = rocks.get(KEY);
        return record == null ? initial() : decode(record);
    }

    private static Catalog initial() {
        return new Catalog(RoutedTable.ALL.stream().map(CatalogEntry::initial).toList());
    }

    private static Catalog decode(byte[] record) {
        try {
            JsonObject json = JsonReader.object(record);
            long version = requireLong(json, "version");
            if (version != VERSION) {
                throw new StoreException(
                        Reason.UNUSABLE,
                        "The catalog of tables is of version " + version + ", but this node reads only " + VERSION + "."
                                + StoreException.OTHER_VERSION);
            }
            JsonObject tables = requireObject(json, "tables");
            List<CatalogEntry> entries = new ArrayList<>();
            for (String name : tables.names()) {
                entries.add(decode(new TableName(name), requireObject(tables, name)));
            }
            return new Catalog(entries);
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw new StoreException(
                    Reason.UNUSABLE,
                    "The catalog of tables is damaged (" + e.getMessage() + ")." + StoreException.DAMAGED,
                    e);
        }
    }

    private static CatalogEntry decode(TableName name, JsonObject json) {
        return new CatalogEntry(
                name,
                new SlotRange((int) requireLong(json, "first_slot"), (int) requireLong(json, "last_slot")),
                requireLong(json, "generation"),
                json.optionalStrings("families").orElse(List.of()),
                json.optionalString("restore").map(RestoreId::new));
    }

    private static long requireLong(JsonObject json, String name) {
        return json.optionalLong(name).orElseThrow(() -> new IllegalArgumentException(name + ": missing"));
    }

    private static JsonObject requireObject(JsonObject json, String name) {
        return json.optionalObject(name).orElseThrow(() -> new IllegalArgumentException(name + ": missing"));
    }

    /**
     * Returns the encoded record.
     *
     * @throws IllegalStateException if there are too many tables for a record
     */
    byte[] encode() {
        byte[] record = JsonWriter.object(json -> json.field("version", VERSION).object("tables", this::writeTables));
        if (record.length > JsonReader.MAX_BYTES) {
            throw new IllegalStateException(
                    "The catalog has no room for " + entries.size() + " tables. Drop tables that are not needed.");
        }
        return record;
    }

    private void writeTables(JsonWriter json) {
        for (CatalogEntry entry : entries) {
            json.object(
                    entry.name().value(),
                    table -> table.field("first_slot", entry.slots().first())
                            .field("last_slot", entry.slots().last())
                            .field("generation", entry.generation())
                            .strings("families", entry.families())
                            .field(
                                    "restore",
                                    entry.restore().map(RestoreId::value).orElse(null)));
        }
    }

    /** Returns the names of the column families of all tables. */
    Set<String> families() {
        return entries.stream().flatMap(entry -> entry.families().stream()).collect(Collectors.toSet());
    }

    /** Returns the highest generation of any table. */
    long maxGeneration() {
        return entries.stream().mapToLong(CatalogEntry::generation).max().orElse(0);
    }

    /** Returns a copy with an entry added or replaced. */
    Catalog with(CatalogEntry entry) {
        List<CatalogEntry> changed = new ArrayList<>(without(entry.name()).entries);
        changed.add(entry);
        return new Catalog(changed);
    }

    /** Returns a copy without an entry. */
    Catalog without(TableName name) {
        return new Catalog(
                entries.stream().filter(entry -> !entry.name().equals(name)).toList());
    }

    Optional<CatalogEntry> find(TableName name) {
        return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
    }
}
