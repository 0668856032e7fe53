/**
 * The command-line tool that lists, verifies and extracts backups without a node. It reads through the repository, the catalog and the
 * verification of the library, and has no code for a stored format.
 *
 * <p>A <em>note</em> is a sentence after the report of a command. It says what was not checked, or what else the operator should know.
 */
@NullMarked
package dev.outrigger.backup.tool;

import org.jspecify.annotations.NullMarked;
