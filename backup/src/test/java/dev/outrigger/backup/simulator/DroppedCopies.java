package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The copies of tables that somebody has declared dropped. Used by one thread at a time. */
final class DroppedCopies {

    private static final String PART = "~dropped~";

    /** What each declaration at the location names. */
    private final Map<ObjectName, Set<Copy>> declarations = new HashMap<>();

    /** When the last declaration about a copy was removed. */
    private final Map<Copy, Long> withdrawn = new HashMap<>();

    /** The copy of a table in a backup. */
    record Copy(BackupId backup, TableName table) {}

    static boolean isDeclaration(ObjectName name) {
        return name.value().contains(PART);
    }

    void add(ObjectName name, byte[] content) {
        JsonObject declaration = JsonReader.object(content);
        TableName table = new TableName(declaration.string("table"));
        declarations.put(
                name,
                declaration.optionalStrings("backups").orElseThrow().stream()
                        .map(backup -> new Copy(new BackupId(backup), table))
                        .collect(Collectors.toSet()));
    }

    /** @param time as the number of changes at the location */
    void remove(ObjectName name, long time) {
        declarations.remove(name).forEach(copy -> withdrawn.put(copy, time));
    }

    /** Returns the copies that are declared dropped now. */
    Set<Copy> now() {
        return declarations.isEmpty()
                ? Set.of()
                : declarations.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Returns the declarations about a table. */
    Set<ObjectName> declarations(WriterName writer, TableName table) {
        return declarations.keySet().stream()
                .filter(name -> name.value().startsWith(writer + PART + table + "~"))
                .collect(Collectors.toSet());
    }

    boolean isDropped(Copy copy) {
        return declarations.values().stream().anyMatch(copies -> copies.contains(copy));
    }

    /** Returns whether a copy was declared dropped at any moment since a time. */
    boolean wasDropped(Copy copy, long since) {
        return withdrawn.getOrDefault(copy, 0L) > since || isDropped(copy);
    }

    /** Returns whether a writer has a declaration of which no backup is left. */
    boolean hasUnused(WriterName writer, Predicate<BackupId> exists) {
        return declarations.keySet().stream()
                .anyMatch(name -> name.value().startsWith(writer + PART) && !isUsed(name, exists));
    }

    boolean isUsed(ObjectName name, Predicate<BackupId> exists) {
        return declarations.get(name).stream().map(Copy::backup).anyMatch(exists);
    }
}
