package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.retention.RetentionRule;

/**
 * A node, or several nodes whose members come and go.
 *
 * @param name of all its backups
 * @param tables that each of its nodes sees
 * @param rule by which each of its nodes deletes backups
 * @param isCluster whether each node leads some shards of the tables, so that several nodes write a backup
 */
record SimulatedWriter(WriterName name, SimulatedTables tables, RetentionRule rule, boolean isCluster) {}
