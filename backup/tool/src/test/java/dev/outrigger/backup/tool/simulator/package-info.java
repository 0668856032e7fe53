/**
 * Plays an operator who has accidents with whole nodes, and checks the rules against loss from outside.
 *
 * <p>The nodes are real: {@code DirectoryTables}, jobs, schedule and checks, with directories as locations. So is the backup tool. Only the
 * clock is simulated. After each step of the {@code Operator}, all nodes come to rest. The {@code Rules}, with the
 * {@code RetentionRules} and {@code OrderRules}, then compare what they show and what the locations contain with what the history knows of each
 * {@code Volume}. The simulator of the library covers what happens within a step, such as a crash between two requests.
 *
 * <p>Each safeguard has two bounds: what must stay, and what may stay. They differ where the history cannot tell what a node knows. In a
 * history without {@code Slips}, accidents and restores, both are the plain rule.
 */
package dev.outrigger.backup.tool.simulator;
