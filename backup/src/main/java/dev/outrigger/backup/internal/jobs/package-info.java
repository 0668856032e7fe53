/** Accepts requests for jobs, and runs their attempts in one frame. */
@NullMarked
package dev.outrigger.backup.internal.jobs;

import org.jspecify.annotations.NullMarked;
