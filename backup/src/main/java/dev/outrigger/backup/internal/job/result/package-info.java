/** The results of backup and restore jobs. Each type writes its own JSON, and reads that of every release. */
@NullMarked
package dev.outrigger.backup.internal.job.result;

import org.jspecify.annotations.NullMarked;
