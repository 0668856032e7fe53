/** The names of all files at a location, and their parts. No other package builds or parses such a name. */
@NullMarked
package dev.outrigger.backup.internal.format.names;

import org.jspecify.annotations.NullMarked;
