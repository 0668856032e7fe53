package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupReferences;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Number and size of the backups of each writer and rule. Limited to 100 pairs; the others are counted together. Used by one thread. */
public final class BackupTotals {

    static final int MAX_GROUPS = 100;
    private static final Group OTHERS = new Group("(others)", "(others)");

    private final Map<Group, Total> totals = new LinkedHashMap<>();

    /** A writer and a retention rule. Each is an empty text if a manifest does not have it. */
    public record Group(String writer, String rule) {

        private static Group of(Optional<WriterName> writer, Optional<RuleName> rule) {
            return new Group(
                    writer.map(WriterName::value).orElse(""),
                    rule.map(RuleName::value).orElse(""));
        }
    }

    /** The number of backups, and the total length of their files. Pieces do not count, since backups share them. */
    public record Total(long backups, long bytes) {

        public Total plus(Total other) {
            return new Total(backups + other.backups, bytes + other.bytes);
        }
    }

    public void add(BackupReferences backup) {
        Optional<BackupOrigin> origin = backup.facts().origin();
        add(
                Group.of(origin.map(BackupOrigin::writer), origin.flatMap(BackupOrigin::rule)),
                new Total(1, backup.facts().fileBytes()));
    }

    public void add(WriterName writer, WriterBackup backup) {
        add(
                Group.of(Optional.of(writer), backup.rule()),
                new Total(1, backup.contents().fileBytes()));
    }

    private void add(Group group, Total more) {
        boolean isCounted = totals.containsKey(group) || totals.size() < MAX_GROUPS;
        totals.merge(isCounted ? group : OTHERS, more, Total::plus);
    }

    /** Adds the groups of other writers from earlier totals. */
    public void addOthers(WriterName writer, Map<Group, Total> earlier) {
        earlier.forEach((group, total) -> {
            if (!group.writer().equals(writer.value())) {
                add(group, total);
            }
        });
    }

    public Map<Group, Total> get() {
        return Map.copyOf(totals);
    }
}
