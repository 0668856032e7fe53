/** The layer that runs operations as jobs. For each kind of job, a service accepts the request and a task runs its attempts. */
@NullMarked
package dev.outrigger.backup.internal.job;

import org.jspecify.annotations.NullMarked;
