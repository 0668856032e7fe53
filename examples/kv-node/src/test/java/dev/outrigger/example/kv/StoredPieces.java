package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.example.kv.BackupLocation.Listed;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The pieces at a location, read without the code under test. Their names are {@code pieces/{series}~{backup}~{run}-{number}.zst}. */
record StoredPieces(BackupLocation location) {

    /** Returns the pieces that the lists of some backups name. */
    List<String> namedBy(Predicate<String> backups) {
        return location.listed().stream()
                .filter(backup -> backups.test(backup.id()))
                .flatMap(this::namedBy)
                .toList();
    }

    private Stream<String> namedBy(Listed backup) {
        return Stream.concat(backup.files().stream(), backup.embedded().keySet().stream())
                .filter(file -> file.endsWith(".pieces"))
                .flatMap(list -> text(backup, list).lines())
                .map(line -> line.substring(0, line.indexOf(' ')));
    }

    private String text(Listed backup, String list) {
        return backup.files().contains(list)
                ? new String(location.read(list), UTF_8)
                : backup.embedded().get(list);
    }

    /** Returns the pieces that none of some backups names. */
    List<String> notNeededBy(Predicate<String> backups) {
        Set<String> named = Set.copyOf(namedBy(backups));
        return location.pieces().stream()
                .filter(piece -> !named.contains(piece))
                .toList();
    }

    /** Returns the pieces that all attempts at a backup have written. */
    List<String> writtenBy(String backup) {
        return location.pieces().stream()
                .filter(piece -> writer(piece).equals(backup))
                .toList();
    }

    static String series(String piece) {
        return piece.substring(BackupLocation.PIECES.length(), piece.indexOf('~'));
    }

    /** Returns the id of the backup that has written a piece, without a suffix. */
    static String writer(String piece) {
        return piece.split("~", -1)[1];
    }
}
