package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a piece, parsed without code of the product.
 *
 * @param file its name in the store of pieces
 * @param writer the backup that has written it
 */
record Piece(ObjectName file, String series, BackupId writer, String run) {

    /** How the names in lists, in findings and at the hook of a store begin. */
    static final String DIRECTORY = "pieces/";

    /** Follows the series in the name of a member file. */
    static final String MEMBER = "-member~";

    /** Follows the series in the name of the mark that tells of damage. */
    static final String MARK = "-damaged";

    private static final int SERIES_LENGTH = 12;
    private static final Pattern NAME = Pattern.compile("([^~]{12})~(.+)~([^~]{12})-[0-9]+\\.zst(\\.age)?");

    static Optional<Piece> of(ObjectName file) {
        Matcher name = NAME.matcher(file.value());
        return name.matches()
                ? Optional.of(new Piece(file, name.group(1), new BackupId(name.group(2)), name.group(3)))
                : Optional.empty();
    }

    /** Parses a name that begins with {@link #DIRECTORY}. */
    static Piece parse(String path) {
        return Optional.of(path)
                .filter(any -> path.startsWith(DIRECTORY))
                .flatMap(any -> of(new ObjectName(path.substring(DIRECTORY.length()))))
                .orElseThrow(() -> new Violation("the name of a piece is malformed", path));
    }

    /** Returns the series of any name or prefix that begins with {@link #DIRECTORY}; empty if it has none. */
    static Optional<String> seriesOf(String path) {
        return path.startsWith(DIRECTORY) && path.length() >= DIRECTORY.length() + SERIES_LENGTH
                ? Optional.of(path.substring(DIRECTORY.length(), DIRECTORY.length() + SERIES_LENGTH))
                : Optional.empty();
    }

    static boolean isList(ObjectName file) {
        return file.value().endsWith(".pieces");
    }

    @Override
    public String toString() {
        return DIRECTORY + file;
    }
}
