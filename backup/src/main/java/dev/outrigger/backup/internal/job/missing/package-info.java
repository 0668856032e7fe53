/**
 * Notices that the last backup, the schedule or the signing key has gone. An <em>expectation</em> is one such thing that the node has had, and
 * so looks for again.
 */
@NullMarked
package dev.outrigger.backup.internal.job.missing;

import org.jspecify.annotations.NullMarked;
