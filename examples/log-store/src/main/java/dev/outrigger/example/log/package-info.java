/** A store of logs that gets the sidecar and backups with one method. */
@NullMarked
package dev.outrigger.example.log;

import org.jspecify.annotations.NullMarked;
