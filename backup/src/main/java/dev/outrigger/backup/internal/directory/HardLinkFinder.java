package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;

import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds hard links to the same file, within a table or across tables. A backup stores such a file once for each link. A link outside the tables costs
 * nothing. Safe for use by many threads.
 */
final class HardLinkFinder {

    /** The number of files that are remembered from one table to the next. */
    private static final int MAX_REMEMBERED = 10_000;

    /** The first name of each file, by its identity. Guarded by this. */
    private final Map<Object, FirstName> remembered = new HashMap<>();

    /** A file of a snapshot that may have another hard link. */
    record Candidate(String name, Object identity, long bytes) {}

    /**
     * @param bytes the extra space that a restore needs, since each further link becomes a copy
     * @param bytesWithinTable the part of it whose first name is in the same table
     * @param example the two names of the largest file
     */
    record Copies(long bytes, long bytesWithinTable, String example) {}

    private record FirstName(TableName table, Path directory, String name) {

        /** Tells whether this name still refers to the same file. The system reuses the identity of a deleted file. */
        boolean leadsTo(Object identity) {
            try {
                return UnixFileAttributes.read(directory.resolve(name))
                        .filter(file -> file.identity().equals(identity))
                        .isPresent();
            } catch (IOException e) {
                return false;
            }
        }
    }

    synchronized Optional<Copies> find(LiveTable table, List<Candidate> candidates) {
        remembered.values().removeIf(first -> first.table().equals(table.name));
        Map<Object, String> seen = new HashMap<>();
        long bytes = 0;
        long within = 0;
        Optional<String> example = Optional.empty();
        for (Candidate file : largestFirst(candidates)) {
            Optional<String> here = Optional.ofNullable(seen.putIfAbsent(file.identity(), file.name()));
            Optional<String> other = here.map(name -> quoted(name)).or(() -> nameInOtherTable(table, file));
            if (other.isPresent()) {
                bytes += file.bytes();
                within += here.isPresent() ? file.bytes() : 0;
                example = example.or(() -> Optional.of(quoted(file.name()) + " is the same file as " + other.get()));
            }
        }
        return example.isPresent() ? Optional.of(new Copies(bytes, within, example.get())) : Optional.empty();
    }

    private static List<Candidate> largestFirst(List<Candidate> candidates) {
        return candidates.stream()
                .sorted(Comparator.comparingLong(Candidate::bytes).reversed().thenComparing(Candidate::name))
                .toList();
    }

    /** Returns the name that a file has in another table. If it has none, remembers the file for the tables that follow. */
    private Optional<String> nameInOtherTable(LiveTable table, Candidate file) {
        FirstName first = remembered.get(file.identity());
        if (first != null && first.leadsTo(file.identity())) {
            return Optional.of(quoted(first.name()) + " of table " + first.table());
        }
        if (first != null || remembered.size() < MAX_REMEMBERED) {
            remembered.put(file.identity(), new FirstName(table.name, table.directory, file.name()));
        }
        return Optional.empty();
    }
}
