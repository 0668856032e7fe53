package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the store of pieces after each turn. A piece that a backup names is read once, when the first such backup is committed. After that it
 * is enough that its version stays. Used by one thread at a time.
 */
final class PieceChecks {

    private static final int MAX_BYTES = 1 << 20;
    private static final Set<Operation> WRITES =
            EnumSet.of(Operation.COMMIT, Operation.PUT_IF_ABSENT, Operation.REPLACE);

    private final MemoryStore store;
    private final Damage damage;
    private final EncryptionChecks encryption;
    private final Coverage coverage;

    /** Every piece that was ever written, as it was. */
    private final Map<Piece, Written> written = new HashMap<>();

    /** The pieces that exist, unless the history has removed them, by name. */
    private final SortedMap<ObjectName, Piece> existing = new TreeMap<>();

    private final Map<Piece, byte[]> raw = new HashMap<>();
    private final Set<String> memberFiles = new HashSet<>();
    private final Set<String> markedSeries = new HashSet<>();

    /** The pieces of the backups that exist, and the backups that have each. */
    private final Map<Piece, Set<BackupId>> needed = new HashMap<>();

    /** The pieces that processes have removed since the last check. */
    private final List<Piece> removed = new ArrayList<>();

    private int removedCount;

    /** The next check throws it, since the product may catch what an operation throws. */
    private Optional<Violation> violation = Optional.empty();

    /** @param writer the hook of the process that has written it */
    private record Written(StoredObject object, byte[] content, MemoryStore.Hook writer) {}

    PieceChecks(MemoryStore place, Damage damage, EncryptionChecks encryption, Coverage coverage) {
        this.store = place.pieces();
        this.damage = damage;
        this.encryption = encryption;
        this.coverage = coverage;
    }

    /** Returns the hook of a process, which follows each change of the store of pieces, also one that comes late. */
    MemoryStore.Hook watching(MemoryStore.Hook process, NodeKeys keys) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                if (!name.startsWith(Piece.DIRECTORY)
                        || !(WRITES.contains(operation) || operation == Operation.DELETE)) {
                    return process.run(operation, name, step);
                }
                return process.run(operation, name, () -> {
                    T result = step.run();
                    try {
                        if (operation == Operation.DELETE) {
                            remove(name);
                        } else {
                            add(operation, name, process, keys);
                        }
                    } catch (Violation found) {
                        violation = violation.or(() -> Optional.of(found));
                    }
                    return result;
                });
            }
        };
    }

    private void add(Operation operation, String path, MemoryStore.Hook writer, NodeKeys keys) throws IOException {
        if (path.contains(Piece.MEMBER)) {
            memberFiles.add(path);
        } else if (path.endsWith(Piece.MARK)) {
            markedSeries.add(Piece.seriesOf(path).orElseThrow());
        } else {
            Piece piece = Piece.parse(path);
            byte[] content = store.read(piece.file(), MAX_BYTES).orElseThrow();
            Written earlier =
                    written.put(piece, new Written(store.stat(piece.file()).orElseThrow(), content, writer));
            // A write that was repeated can still arrive after the piece has been removed. The piece is then back, and
            // as unused as before.
            boolean isRepetition = earlier != null
                    && operation != Operation.REPLACE
                    && earlier.writer().equals(writer)
                    && Arrays.equals(earlier.content(), content);
            if (earlier != null && !isRepetition) {
                throw new Violation("the name of a piece is written twice", piece);
            }
            existing.put(piece.file(), piece);
            requireMember(piece.series(), piece.writer());
            encryption.requireHidden(path, content, true, keys.recipients());
        }
    }

    private void remove(String path) {
        if (path.contains(Piece.MEMBER) || path.endsWith(Piece.MARK)) {
            throw new Violation("a member file or a mark is removed", path);
        }
        Piece piece = Piece.parse(path);
        if (existing.remove(piece.file()) != null) {
            removed.add(piece);
            removedCount++;
        }
    }

    private void requireMember(String series, BackupId backup) {
        if (!memberFiles.contains(Piece.DIRECTORY + series + Piece.MEMBER + backup)) {
            throw new Violation("a backup has pieces of a series without being a member", backup + " in " + series);
        }
    }

    /** Returns the series that have a mark now. */
    Set<String> markedSeries() {
        return Set.copyOf(markedSeries);
    }

    /** Returns the pieces that exist, and that the history has not damaged. */
    List<Piece> undamaged() {
        return existing.values().stream()
                .filter(piece -> !damage.isChanged(piece))
                .toList();
    }

    boolean isShared(Piece piece) {
        return needed.getOrDefault(piece, Set.of()).size() > 1;
    }

    /** Returns whether a piece of a backup has the content of a large file, and no tar header. */
    boolean isOfOneFile(Piece piece) {
        String content = new String(raw.get(piece), UTF_8);
        return content.contains(SimulatedTables.SECRET) && !content.contains("ustar") && !content.contains("\"");
    }

    /** Returns how many pieces processes have removed. */
    int removedCount() {
        return removedCount;
    }

    /** Checks each line of the list of a shard in a new backup, and returns the tar. */
    byte[] read(Manifest backup, ObjectName list, byte[] lines) {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        List<Piece> pieces = new ArrayList<>();
        for (String line : new String(lines, UTF_8).lines().toList()) {
            List<String> fields = List.of(line.split(" ", -1));
            Piece piece = Piece.parse(fields.get(0));
            if (!existing.containsKey(piece.file()) && !damage.isChanged(piece)) {
                throw new Violation("a piece of a backup is missing", piece + " of the new backup " + backup.id());
            }
            Written stored = written.get(piece);
            byte[] content = raw(piece, NodeKeys.recipientsOf(backup));
            List<String> expected = List.of(
                    String.valueOf(stored.object().bytes()),
                    Sha256.of(stored.content()).hex(),
                    String.valueOf(content.length));
            if (!fields.subList(1, 4).equals(expected)) {
                throw new Violation("a list is wrong about a piece", line + " (expected: " + expected + ")");
            }
            requireMember(piece.series(), backup.id());
            pieces.add(piece);
            tar.writeBytes(content);
        }
        damage.addList(list, pieces);
        return tar.toByteArray();
    }

    private byte[] raw(Piece piece, List<KeyPair> recipients) {
        encryption.requireRecipients(piece.toString(), recipients);
        return raw.computeIfAbsent(
                piece,
                any -> StandardTools.decompress(
                        piece, StandardTools.decrypt(piece, written.get(piece).content(), recipients)));
    }

    /** Takes note of the backups that exist now. */
    void setBackups(List<Manifest> backups) {
        needed.clear();
        backups.forEach(backup -> damage.piecesOf(backup)
                .forEach(piece ->
                        needed.computeIfAbsent(piece, any -> new TreeSet<>()).add(backup.id())));
    }

    /** Throws what an operation has found. */
    void requireRightOperations() {
        if (violation.isPresent()) {
            throw violation.get();
        }
    }

    /** Checks that no piece was removed that an existing backup has. */
    void requireNeeded() {
        Set<String> groups = removed.isEmpty() ? Set.of() : runsOf(needed.keySet().stream());
        for (Piece piece : removed) {
            if (needed.containsKey(piece)) {
                throw new Violation("a piece of a backup is missing", piece + " of " + needed.get(piece));
            }
            coverage.add(Coverage.Event.SINGLE_PIECES_REMOVED, groups.contains(piece.run()) ? 1 : 0);
        }
        removed.clear();
    }

    private static Set<String> runsOf(Stream<Piece> pieces) {
        return pieces.map(Piece::run).collect(Collectors.toSet());
    }

    /**
     * Checks that only pieces remain that a backup names, and the groups of unusable lists.
     *
     * @param files those of the backups that exist
     * @param freed the backups whose manifests have lost their names, which stops the sweeps of their series
     */
    void requireNoLeftovers(List<ObjectName> files, Set<BackupId> freed) throws IOException {
        Set<String> whole = runsOf(files.stream()
                .filter(file -> damage.isChanged(file) || damage.unreadable.isNow(file.value()))
                .flatMap(file -> damage.piecesOf(file).stream()));
        Set<ObjectName> names = new HashSet<>(store.unfinished());
        Set<ObjectName> unfinished = Set.copyOf(names);
        store.forEach(object -> names.add(object.name()));
        for (ObjectName name : new TreeSet<>(names)) {
            Optional<Piece> piece = Piece.of(name)
                    .filter(found -> unfinished.contains(name) || !needed.containsKey(found))
                    .filter(found -> freed.stream()
                            .noneMatch(
                                    id -> memberFiles.contains(Piece.DIRECTORY + found.series() + Piece.MEMBER + id)));
            if (piece.isPresent() && unfinished.contains(name)) {
                throw new Violation("an unfinished piece is left over", name);
            }
            if (piece.isPresent() && !whole.contains(piece.get().run())) {
                throw new Violation("a piece is left over", name);
            }
            coverage.add(Coverage.Event.PIECES_KEPT_FOR_A_LIST, piece.isPresent() ? 1 : 0);
        }
    }
}
