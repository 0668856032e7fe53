package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.spi.TableName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The part of the replacement notice that tells of a {@link ShardLoss}.
 *
 * @param tables the tables that must be restored, sorted by name
 */
record LostShardsText(List<TableName> tables) {

    static final String HEADLINE = "The cluster may have lost shards";

    /** The notice has all tables in its field {@code lost_tables}. */
    private static final int MAX_NAMED = 10;

    String cause() {
        String named = tables.stream().limit(MAX_NAMED).map(TableName::value).collect(Collectors.joining(", "));
        return HEADLINE + " of " + (tables.size() == 1 ? "table " : "the tables ") + named
                + (tables.size() > MAX_NAMED ? " and " + (tables.size() - MAX_NAMED) + " more" : "")
                + ": all members that held them have started with new state directories, as on new disks, or did not answer.";
    }

    /** @param source names the backup to restore */
    String remedy(String source, String dismissRequest) {
        boolean isOne = tables.size() == 1;
        return "If data is missing, restore only " + (isOne ? "this table" : "these tables") + " from " + source
                + ". " + (isOne ? "Its" : "Their")
                + " other shards go back to that backup too, and lose all later writes. Otherwise dismiss the notice with "
                + dismissRequest + ", which lets retention delete the older backups.";
    }
}
