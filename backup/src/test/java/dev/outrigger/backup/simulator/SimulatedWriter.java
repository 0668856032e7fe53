package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.names.RuleName;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.retention.RetentionRule;
import dev.outrigger.backup.spi.TableName;
import java.time.Duration;
import java.util.Optional;

/**
 * A node, or several nodes whose members come and go.
 *
 * @param name of all its backups
 * @param tables that each of its nodes sees
 * @param rule by which each of its nodes deletes backups
 * @param isCluster whether each node leads some shards of the tables, so that several nodes write a backup
 */
record SimulatedWriter(WriterName name, SimulatedTables tables, RetentionRule rule, boolean isCluster) {

    /** Returns a writer with some rule, and one or two tables. */
    static SimulatedWriter choose(Choices choices, String name, boolean isCluster, boolean usesKeys) {
        Optional<Duration> minAge =
                choices.oneIn(3) ? Optional.of(Duration.ofHours(1 + choices.next(20))) : Optional.empty();
        RetentionRule rule = new RetentionRule(new RuleName("rule-1"), 1 + choices.next(3), minAge);
        SimulatedTables tables = new SimulatedTables(isCluster ? 2 : 1);
        tables.put(new TableName("t1"), "t1 of " + name);
        if (choices.oneIn(2)) {
            tables.put(new TableName("t2"), "t2 of " + name);
            if (usesKeys && choices.oneIn(6)) {
                tables.makeUnreadable(new TableName("t2"));
            }
        }
        return new SimulatedWriter(new WriterName(name), tables, rule, isCluster);
    }
}
