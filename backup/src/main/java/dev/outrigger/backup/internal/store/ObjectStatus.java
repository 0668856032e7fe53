package dev.outrigger.backup.internal.store;

/**
 * An object, and whether it can be read.
 *
 * @param archived whether it must be restored from an archive first
 */
public record ObjectStatus(StoredObject object, boolean archived) {}
