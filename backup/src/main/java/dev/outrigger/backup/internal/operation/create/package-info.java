/**
 * Writes backups. The order of the writes is lock, shards, metadata, manifest, so that a crash at any point leaves no incomplete backup.
 */
@NullMarked
package dev.outrigger.backup.internal.operation.create;

import org.jspecify.annotations.NullMarked;
