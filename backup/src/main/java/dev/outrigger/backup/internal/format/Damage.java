package dev.outrigger.backup.internal.format;

import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.internal.text.Sentences;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is wrong with a file of a backup. Code decides by the kind and the piece, and shows the reason to people.
 *
 * <p><b>The beginning of a reason is a stored format.</b> The result of a verification has no field for a piece or a failed read. All
 * releases recognize them by {@code file: NAME} or {@code piece: PATH}, and by the words {@code cannot be read:} after that. Only this
 * class writes and parses these words, and they must not change.
 *
 * @param piece present if the file is a piece list, and the damage is in this piece of it
 * @param reason a clause that says what was found
 */
public record Damage(Kind kind, Optional<PieceName> piece, String reason) {

    private static final String IS_MISSING = "is missing";
    private static final String DIFFERS = "has changed since it was written: its checksum is wrong";
    private static final String CANNOT_BE_READ = "cannot be read";
    private static final Pattern SUBJECT = Pattern.compile("^(?:file|piece): (\\S+) ");

    /** The ways in which a file or piece can be unusable. */
    public enum Kind {
        /** It does not exist. */
        MISSING,
        /** It differs from what was written. */
        CORRUPT,
        /** The store has not returned it. It may be intact. */
        UNREAD,
        /** Only a later version can read it. It may be intact, but a stored result counts it as corrupt. */
        NEWER_FORMAT
    }

    public static Damage missing(ObjectName file) {
        return of(Kind.MISSING, file, IS_MISSING);
    }

    public static Damage missing(PieceName piece) {
        return of(Kind.MISSING, piece, IS_MISSING);
    }

    public static Damage differs(ObjectName file) {
        return of(Kind.CORRUPT, file, DIFFERS);
    }

    public static Damage differs(PieceName piece) {
        return of(Kind.CORRUPT, piece, DIFFERS);
    }

    /** Returns a failed read of a file, or of a piece if one is given. */
    public static Damage unread(ObjectName file, Optional<PieceName> piece, String cause) {
        String finding = CANNOT_BE_READ + ": " + cause;
        return piece.isPresent() ? of(Kind.UNREAD, piece.get(), finding) : of(Kind.UNREAD, file, finding);
    }

    /** Returns a corrupt file. The finding follows its name, as in "has a malformed line". */
    public static Damage corrupt(ObjectName file, String finding) {
        return of(Kind.CORRUPT, file, finding);
    }

    /** Returns damage whose reason does not begin with the name of a file. */
    public static Damage of(Kind kind, String reason) {
        return new Damage(kind, Optional.empty(), reason);
    }

    private static Damage of(Kind kind, ObjectName file, String finding) {
        return of(kind, "file: " + file + " " + finding);
    }

    private static Damage of(Kind kind, PieceName piece, String finding) {
        return new Damage(kind, Optional.of(piece), "piece: " + piece + " " + finding);
    }

    /**
     * Decodes a finding that any release has stored.
     *
     * @param storedKind what the finding's field {@code state} says, which knows only missing and corrupt files
     */
    public static Damage decode(Kind storedKind, String reason) {
        Matcher subject = SUBJECT.matcher(reason);
        if (!subject.lookingAt()) {
            return of(storedKind, reason);
        }
        boolean isUnread = reason.startsWith(CANNOT_BE_READ + ": ", subject.end());
        return new Damage(isUnread ? Kind.UNREAD : storedKind, PieceName.parsePath(subject.group(1)), reason);
    }

    /** Returns the path of what is damaged, given the file in which the damage was found. */
    public String path(ObjectName file) {
        return piece.map(PieceName::toString).orElse(file.value());
    }

    /** Returns the reason as a whole sentence. */
    public String sentence() {
        String text = SUBJECT.matcher(reason).replaceFirst("File $1 ");
        return Sentences.join(text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1));
    }
}
