package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A location of backups, read without the code under test. */
interface BackupLocation extends AutoCloseable {

    String MANIFEST = "-cluster-metadata.json";
    String PIECES = "pieces/";
    int MAX_MANIFEST = 1 << 20;

    /** Returns the location as requests name it. */
    String url();

    /** Returns the options for the JVM of a node. */
    List<String> machineOptions();

    /** Returns the command line options for a node. */
    List<String> nodeOptions();

    /** Returns the names of all files, including hidden ones. */
    SortedSet<String> names();

    /** Returns the names of the complete pieces, which begin with {@link #PIECES}. A node may write and remove some meanwhile. */
    default List<String> pieces() {
        return names().stream().filter(BackupLocation::isPiece).toList();
    }

    static boolean isPiece(String name) {
        return name.startsWith(PIECES) && !name.startsWith(PIECES + ".") && name.endsWith(".zst");
    }

    boolean has(String name);

    byte[] read(String name);

    /** Returns the number of uploads that are neither completed nor aborted. */
    int openUploads();

    @Override
    void close();

    /**
     * A backup at the location.
     *
     * @param files the names of the manifest and of the files in it that are not embedded
     * @param embedded the content of the others, by name
     */
    record Listed(String id, String status, SortedSet<String> files, Map<String, String> embedded) {}

    /** Returns the backups at the location, which are those with a manifest. */
    default List<Listed> listed() {
        return names().stream()
                .filter(name -> name.endsWith(MANIFEST) && !name.startsWith("."))
                .map(this::listed)
                .filter(backup -> List.of("completed", "partial").contains(backup.status))
                .toList();
    }

    private boolean isFinalTombstone(String name) {
        return name.endsWith(MANIFEST)
                && !name.startsWith(".")
                && List.of("deleted", "aborted").contains(listed(name).status());
    }

    private Listed listed(String name) {
        JsonObject manifest = JsonReader.object(read(name), MAX_MANIFEST);
        SortedSet<String> files = new TreeSet<>(List.of(name));
        Map<String, String> embedded = new TreeMap<>();
        for (JsonObject table : manifest.objects("tables")) {
            Stream.concat(
                            table.optionalObject("metadata").stream(),
                            table.optionalObjects("shards").orElse(List.of()).stream())
                    .forEach(file -> {
                        if (file.has("content")) {
                            byte[] content = Base64.getDecoder().decode(file.string("content"));
                            embedded.put(file.string("file"), new String(content, UTF_8));
                        } else {
                            files.add(file.string("file"));
                        }
                    });
        }
        return new Listed(manifest.string("backup_id"), manifest.string("status"), files, embedded);
    }

    /**
     * Returns the files that belong to no backup, except entries of the index of writers, their last rehearsal, and the tombstones of backups
     * of which nothing is left. These outlive their backups.
     */
    default List<String> leftovers() {
        SortedSet<String> known = new TreeSet<>();
        List<String> leftovers = new ArrayList<>(names());
        for (Listed backup : listed()) {
            known.addAll(backup.files);
            // A deletion that was killed before it was decided leaves its marker until the backup is deleted.
            leftovers.removeIf(name -> name.startsWith(backup.id + "-cluster-delete-")
                    || name.startsWith(backup.id + "-cluster-decision-")
                    || name.startsWith(backup.id + "-cluster-verified"));
        }
        leftovers.removeAll(known);
        leftovers.removeIf(name -> name.endsWith(".index")
                || name.contains("~keep~")
                || name.endsWith("~proven.json")
                || isFinalTombstone(name));
        return leftovers;
    }

    /** Returns the {@link #leftovers} without the objects of probes. After a failed backup, a node probes its location in the background. */
    default List<String> leftoversOfJobs() {
        return leftovers().stream()
                .filter(name -> !name.contains("outrigger-probe-"))
                .toList();
    }
}
