package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.ExportImportFilesMetaData;
import org.rocksdb.ImportColumnFamilyOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/** A temporary RocksDB to export and import column families. It does not compact, so its table files do not change. Used by one thread. */
final class TransferDatabase implements AutoCloseable {

    private static final String DEFAULT_FAMILY = new String(RocksDB.DEFAULT_COLUMN_FAMILY, UTF_8);
    private static final long WRITE_BUFFER_BYTES = 8L << 20;

    /** The lowest limit of open files. Without a limit, RocksDB reads the index of every table file when it opens a database. */
    private static final int FEW_FILES = 20;

    private final Map<String, ColumnFamilyHandle> families = new TreeMap<>();
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions()
            .setDisableAutoCompactions(true)
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setCompressionType(CompressionType.LZ4_COMPRESSION);
    private final RocksDB rocks;

    private TransferDatabase(Path directory, List<String> names, boolean create) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions()
                .setCreateIfMissing(create)
                .setMaxOpenFiles(FEW_FILES)
                .setSkipStatsUpdateOnDbOpen(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)) {
            rocks = RocksDB.open(
                    options,
                    directory.toString(),
                    names.stream().map(this::descriptor).toList(),
                    handles);
        } catch (RocksDBException e) {
            familyOptions.close();
            throw e;
        }
        for (int i = 0; i < names.size(); i++) {
            families.put(names.get(i), handles.get(i));
        }
    }

    /** Creates an empty database. */
    static TransferDatabase create(Path directory) throws RocksDBException {
        return new TransferDatabase(directory, List.of(DEFAULT_FAMILY), true);
    }

    /**
     * Opens a database. RocksDB writes the content of its log to table files.
     *
     * @throws RocksDBException if the database is incomplete
     */
    static TransferDatabase open(Path directory) throws RocksDBException {
        try (Options options = new Options()) {
            List<String> names = RocksDB.listColumnFamilies(options, directory.toString()).stream()
                    .map(name -> new String(name, UTF_8))
                    .toList();
            return new TransferDatabase(directory, names, false);
        }
    }

    /**
     * Links the files of a column family into a new directory.
     *
     * @return the metadata to import the files into another database; empty if there are no files
     * @throws RocksDBException if the column family does not exist
     */
    Optional<ExportImportFilesMetaData> exportFamily(String name, Path into) throws RocksDBException {
        ColumnFamilyHandle exported = families.get(name);
        if (exported == null) {
            throw new RocksDBException("there is no column family " + name);
        }
        if (rocks.getColumnFamilyMetaData(exported).fileCount() == 0) {
            return Optional.empty();
        }
        try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
            return Optional.of(checkpoint.exportColumnFamily(exported, into.toString()));
        }
    }

    /** Creates a column family from exported files, which are moved into this database, or an empty one without files. */
    void importFamily(String name, Optional<ExportImportFilesMetaData> files) throws RocksDBException {
        try (ImportColumnFamilyOptions moving = new ImportColumnFamilyOptions().setMoveFiles(true)) {
            families.put(
                    name,
                    files.isPresent()
                            ? rocks.createColumnFamilyWithImport(descriptor(name), moving, files.get())
                            : rocks.createColumnFamily(descriptor(name)));
        }
    }

    /**
     * Verifies the checksum of every block.
     *
     * @throws RocksDBException if a checksum does not match
     */
    void verify() throws RocksDBException {
        rocks.verifyChecksum();
    }

    /**
     * Returns the number and length of the records in a column family, from the footers of its files.
     *
     * @throws RocksDBException if a file cannot be read
     */
    String fingerprint(String name) throws RocksDBException {
        long records = 0;
        long bytes = 0;
        for (TableProperties file :
                rocks.getPropertiesOfAllTables(families.get(name)).values()) {
            records += file.getNumEntries();
            bytes += file.getRawKeySize() + file.getRawValueSize();
        }
        return records + " records with " + bytes + " bytes";
    }

    @Override
    public void close() {
        families.values().forEach(ColumnFamilyHandle::close);
        rocks.close();
        familyOptions.close();
    }

    private ColumnFamilyDescriptor descriptor(String name) {
        return new ColumnFamilyDescriptor(name.getBytes(UTF_8), familyOptions);
    }
}
