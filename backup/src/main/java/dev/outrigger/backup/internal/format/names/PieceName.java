package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a piece in {@code pieces/}: <code>{series}~{writer}~{group}-{number}.zst[.age]</code>. No name is used twice, and none depends on
 * the content.
 *
 * @param writer the backup that has written the piece; it may be deleted while others use the piece
 * @param number within the piece group, from 0
 */
public record PieceName(SeriesId series, BackupId writer, PieceGroupId group, long number, boolean encrypted) {

    /** Finds the writing backup's id between two parts of fixed form. A match by prefix would not tell {@code b1} from {@code b1~2}. */
    private static final Pattern PATTERN = Pattern.compile(
            "(" + SeriesId.RANDOM + ")~(.+)~(" + SeriesId.RANDOM + ")-(0|[1-9][0-9]{0,17})\\.zst(\\.age)?");

    private static final String DIRECTORY = ObjectStore.PIECES + "/";

    /** Parses a name; empty for other files. */
    public static Optional<PieceName> parse(ObjectName name) {
        return parse(name.value());
    }

    /** Parses what {@link #toString} returns; empty for other texts. */
    public static Optional<PieceName> parsePath(String path) {
        return path.startsWith(DIRECTORY) ? parse(path.substring(DIRECTORY.length())) : Optional.empty();
    }

    private static Optional<PieceName> parse(String text) {
        Matcher parts = PATTERN.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return BackupNames.parseId(parts.group(2))
                .map(writer -> new PieceName(
                        new SeriesId(parts.group(1)),
                        writer,
                        new PieceGroupId(parts.group(3)),
                        Long.parseLong(parts.group(4)),
                        parts.group(5) != null));
    }

    /** Returns the name prefix of all pieces of a series. */
    public static String prefix(SeriesId series) {
        return series + "~";
    }

    /** Returns the name prefix of all pieces in this piece group. */
    public String groupPrefix() {
        return prefix(series) + writer + "~" + group + "-";
    }

    public PieceName withNumber(long other) {
        return new PieceName(series, writer, group, other, encrypted);
    }

    public ObjectName file() {
        return new ObjectName(groupPrefix() + number + ".zst" + (encrypted ? BackupNames.ENCRYPTED : ""));
    }

    /** Returns the path of the piece, relative to the location. */
    @Override
    public String toString() {
        return DIRECTORY + file();
    }
}
