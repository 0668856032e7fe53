/** The stores of backups: directories and S3 buckets behind one interface. */
@NullMarked
package dev.outrigger.backup.internal.store;

import org.jspecify.annotations.NullMarked;
