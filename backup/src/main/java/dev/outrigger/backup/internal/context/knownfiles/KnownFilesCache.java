package dev.outrigger.backup.internal.context.knownfiles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps the known files in a directory, with one file for each shard: {@code PLACE/table-NAME/SHARD}. No method fails, since a lost file only
 * costs a full read. For the same reason the files are not forced to the disk.
 *
 * <p>Safe for use by many threads. Its monitor is taken before that of a {@link KnownLocation}.
 */
final class KnownFilesCache {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String TEMPORARY = ".tmp";
    private static final String TABLE = "table-";

    final Leftovers leftovers = new Leftovers();

    private final Optional<Path> root;

    /** Whether the last write has failed, so that a full disk is logged once. Guarded by this. */
    private boolean isFailing;

    /** A location and a writer. The name is a hash, because a location can be longer than a file name. */
    record Place(String name) {

        static Place of(Location location, WriterName writer) {
            return new Place(Sha256.of((writer.encoded() + "~" + location).getBytes(UTF_8))
                    .hex());
        }
    }

    /** @param root need not exist; empty if nothing is stored */
    KnownFilesCache(Optional<Path> root) {
        this.root = root;
    }

    boolean has(Place place) {
        return directory(place).filter(Files::isDirectory).isPresent();
    }

    /** Reads all shards of a place, and removes the files that cannot be used. */
    synchronized List<KnownShard> read(Place place) {
        List<KnownShard> shards = new ArrayList<>();
        for (Path table : directory(place).map(this::list).orElse(List.of())) {
            list(table).forEach(file -> read(place, file).ifPresent(shards::add));
        }
        return shards;
    }

    private Optional<KnownShard> read(Place place, Path file) {
        // Opening a pipe would block.
        if (Files.isRegularFile(file) && !file.toString().endsWith(TEMPORARY) && isRemovable(file)) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                KnownShard shard = KnownShardCodec.decode(in);
                if (file(place, shard).equals(Optional.of(file))) {
                    return Optional.of(shard);
                }
            } catch (IOException e) {
                LOG.warn("The cache file {} cannot be used, so a backup reads all files of its shard once", file, e);
            }
        }
        leftovers.delete(file);
        return Optional.empty();
    }

    /** A file that cannot be removed may have outlived a restore of its table, or a change record. */
    private static boolean isRemovable(Path file) {
        return Files.isWritable(file) && Files.isWritable(file.resolveSibling(""));
    }

    /** Replaces the file of a shard, which must not change meanwhile. */
    synchronized void write(Place place, KnownShard shard) {
        file(place, shard).ifPresent(file -> write(file, shard));
    }

    private void write(Path file, KnownShard shard) {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try {
            DurableFile.createDirectories(file.resolveSibling(""));
            try (OutputStream out = Files.newOutputStream(temporary)) {
                KnownShardCodec.encode(shard, out);
            }
            Files.move(temporary, file, ATOMIC_MOVE);
            isFailing = false;
        } catch (IOException e) {
            leftovers.delete(temporary);
            leftovers.delete(file); // It may have a checksum that a change record has outdated.
            if (!isFailing) {
                LOG.warn(
                        "{} Backups still work, but the first one after a restart reads all files.",
                        IoCause.of(e).explain("Cannot write the cache file " + file));
            }
            isFailing = true;
        }
    }

    synchronized void remove(Place place, KnownShard shard) {
        file(place, shard).ifPresent(leftovers::delete);
    }

    /** Removes a table at all places. */
    synchronized void remove(TableName table) {
        places().forEach(place -> directory(place, table).ifPresent(leftovers::delete));
    }

    /** Puts the files of a table in doubt at all places but one, also at those that this process has not loaded. */
    synchronized void doubtElsewhere(Place found, TableName table) {
        for (Place place : places()) {
            if (!place.equals(found)) {
                directory(place, table)
                        .map(this::list)
                        .orElse(List.of())
                        .forEach(file -> doubt(place, file, known -> true));
            }
        }
    }

    private void doubt(Place place, Path file, Predicate<KnownFile> which) {
        read(place, file).ifPresent(shard -> {
            shard.files.values().stream().filter(which).forEach(known -> known.isInDoubt = true);
            write(file, shard);
        });
    }

    /** Puts the files with certain inodes in doubt at all places. Reads no shard of a table that has none. */
    synchronized void doubt(Function<TableName, Set<Long>> inodes) {
        for (Place place : places()) {
            for (Path directory : directory(place).map(this::list).orElse(List.of())) {
                Set<Long> touched = tableOf(directory).map(inodes).orElse(Set.of());
                if (!touched.isEmpty()) {
                    list(directory).forEach(file -> doubt(place, file, known -> touched.contains(known.key.inode())));
                }
            }
        }
    }

    private static Optional<TableName> tableOf(Path directory) {
        try {
            return Optional.of(String.valueOf(directory.getFileName()))
                    .filter(name -> name.startsWith(TABLE))
                    .map(name -> new TableName(URLDecoder.decode(name.substring(TABLE.length()), UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private List<Place> places() {
        // The operator may have linked the whole cache to another disk.
        return root.map(all -> list(all.resolve("."))).orElse(List.of()).stream()
                .map(directory -> new Place(String.valueOf(directory.getFileName())))
                .toList();
    }

    private Optional<Path> directory(Place place) {
        return root.map(all -> all.resolve(place.name()));
    }

    private Optional<Path> directory(Place place, TableName table) {
        return directory(place).map(tables -> tables.resolve(TABLE + table.encoded()));
    }

    private Optional<Path> file(Place place, KnownShard shard) {
        return directory(place, shard.table).map(shards -> shards.resolve(Integer.toString(shard.id)));
    }

    /** Follows no link, since {@link #read} removes what it cannot use. */
    private List<Path> list(Path directory) {
        try {
            return Files.isDirectory(directory, NOFOLLOW_LINKS) ? leftovers.sweep(directory) : List.of();
        } catch (IOException e) {
            LOG.warn("The cache directory {} cannot be listed, so a backup reads all files once", directory, e);
            return List.of();
        }
    }
}
