package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backups of each writer at a location, in the order in which they were begun. So a writer finds its own backups without reading those
 * of others.
 *
 * <p>Each backup has one entry, an object without content: {@code {writer}~{sequence}~{id}.index}. It is written before the first file of
 * the backup. Only backups with an entry are ever deleted by a rule. Safe for use by many threads, if its store is.
 */
public final class WriterIndex {

    private static final Pattern NAME = Pattern.compile("([^~]+)~([0-9]{12})~(.+)\\.index");

    private final ObjectStore store;

    /** @param store at the location; left open */
    public WriterIndex(ObjectStore store) {
        this.store = store;
    }

    /**
     * An entry of the index.
     *
     * @param writer in the form for file names
     * @param sequence of the backup
     * @param id of the backup
     */
    public record Entry(String writer, long sequence, BackupId id) {

        /** Parses the name of an entry; empty for other files. */
        public static Optional<Entry> parse(ObjectName name) {
            Matcher matcher = NAME.matcher(name.value());
            try {
                return matcher.matches()
                        ? Optional.of(new Entry(
                                matcher.group(1), Long.parseLong(matcher.group(2)), new BackupId(matcher.group(3))))
                        : Optional.empty();
            } catch (IllegalArgumentException e) {
                return Optional.empty(); // not written by this library
            }
        }

        /** Returns the name of the object. */
        public ObjectName name() {
            return new ObjectName(String.format(Locale.ROOT, "%s~%012d~%s.index", writer, sequence, id));
        }
    }

    /**
     * Returns the number for the next backup of a writer. Two processes may get the same number; their backups are then ordered by id.
     *
     * @throws IOException if the store fails, or there is no further number
     */
    public long next(WriterName writer) throws IOException {
        List<Entry> entries = entries(writer);
        long last = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).sequence();
        if (last >= BackupOrigin.MAX_SEQUENCE) {
            throw new IOException("sequence: " + last + " (expected: < " + BackupOrigin.MAX_SEQUENCE + ")");
        }
        return last + 1;
    }

    /** Adds a backup. A repeated call has no further effect. */
    public void add(WriterName writer, long sequence, BackupId id) throws IOException {
        store.replace(new Entry(writer.encoded(), sequence, id).name(), new byte[0]);
    }

    /**
     * Lists the backups of a writer, ascending by sequence number and id.
     *
     * @throws IOException if the store fails
     */
    public List<Entry> entries(WriterName writer) throws IOException {
        List<Entry> entries = new ArrayList<>();
        store.forEach(
                writer.encoded() + "~", object -> Entry.parse(object.name()).ifPresent(entries::add));
        return entries;
    }

    /** Removes an entry. The last entry of a writer must stay, so that numbers are never used again. */
    public void remove(Entry entry) throws IOException {
        store.delete(entry.name());
    }
}
