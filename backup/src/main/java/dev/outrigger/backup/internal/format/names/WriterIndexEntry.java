package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry in the index of a writer's backups: an object without content, {@code {writer}~{sequence}~{id}.index}.
 *
 * @param writer the writer's name, encoded for file names
 */
public record WriterIndexEntry(String writer, long sequence, BackupId id) implements RecordName {

    private static final Pattern PATTERN = Pattern.compile("([^~]+)~([0-9]{12})~(.+)\\.index");

    /** Parses the name of an entry; empty for other files. */
    public static Optional<WriterIndexEntry> parse(ObjectName name) {
        Matcher matcher = PATTERN.matcher(name.value());
        return matcher.matches()
                ? BackupNames.parseId(matcher.group(3))
                        .map(id -> new WriterIndexEntry(matcher.group(1), Long.parseLong(matcher.group(2)), id))
                : Optional.empty();
    }

    /** Returns how the names of all entries of a writer begin. */
    public static String prefix(WriterName writer) {
        return writer.encoded() + "~";
    }

    /** Returns how the names of all entries of this entry's writer begin. */
    public String writerPrefix() {
        return writer + "~";
    }

    @Override
    public ObjectName file() {
        return new ObjectName(String.format(Locale.ROOT, "%s~%012d~%s.index", writer, sequence, id));
    }
}
