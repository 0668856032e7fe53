package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a history has damaged, and which files of backups that concerns. Used by one thread at a time. */
final class Damage {

    private final Set<ObjectName> files = new HashSet<>();
    private final Set<Piece> pieces = new HashSet<>();

    /** The pieces that are missing, or have another version. */
    private final Set<Piece> noticeable = new HashSet<>();

    /** What the list of each shard names that was ever committed. */
    private final Map<ObjectName, List<Piece>> lists = new HashMap<>();

    final UnreadableFiles unreadable = new UnreadableFiles();

    void add(ObjectName file) {
        files.add(file);
    }

    void add(Piece piece, boolean isNoticeable) {
        pieces.add(piece);
        if (isNoticeable) {
            noticeable.add(piece);
        }
    }

    void addList(ObjectName list, List<Piece> named) {
        lists.put(list, named);
    }

    /** Returns the pieces of a file of a backup; none unless it is a list. */
    List<Piece> piecesOf(ObjectName file) {
        return lists.getOrDefault(file, List.of());
    }

    List<Piece> piecesOf(Manifest backup) {
        return backup.files().flatMap(file -> piecesOf(file.name()).stream()).toList();
    }

    /** Returns the series of a backup; empty if it is whole. */
    Optional<String> seriesOf(Manifest backup) {
        return backup.files()
                .flatMap(file -> piecesOf(file.name()).stream().limit(1))
                .map(Piece::series)
                .findFirst();
    }

    /** Returns whether the file itself was changed. */
    boolean isChanged(ObjectName file) {
        return files.contains(file);
    }

    boolean isChanged(Piece piece) {
        return pieces.contains(piece);
    }

    /** Returns whether a file, or a piece that it names, was changed. */
    boolean concerns(ObjectName file) {
        return isChanged(file) || names(file, pieces);
    }

    /** Returns whether a job may report a file: it or one of its pieces was changed, or has ever been unreadable. */
    boolean explains(ObjectName file) {
        return concerns(file) || withPieces(file).anyMatch(unreadable::wasEver);
    }

    /** Returns whether no job can ever read a file with all its pieces. */
    boolean staysUnreadable(ObjectName file) {
        return withPieces(file).anyMatch(unreadable::isForEver);
    }

    private Stream<String> withPieces(ObjectName file) {
        return Stream.concat(Stream.of(file.value()), piecesOf(file).stream().map(Piece::toString));
    }

    /** Returns whether a file is a list with one of some pieces. */
    boolean names(ObjectName file, Set<Piece> some) {
        return !some.isEmpty() && piecesOf(file).stream().anyMatch(some::contains);
    }

    /** Returns the pieces that were changed so far. */
    Set<Piece> pieces() {
        return Set.copyOf(pieces);
    }

    /** Returns the pieces of which the store can tell so far that they were changed. */
    Set<Piece> noticeablePieces() {
        return Set.copyOf(noticeable);
    }
}
