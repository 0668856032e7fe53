package dev.outrigger.backup.internal.store;

/**
 * What a store supports, as a probe has found.
 *
 * @param conditionalPut whether the store refuses a conditional write if the object exists
 * @param md5Verified whether the store refuses a write with a wrong checksum; always false for a directory, which gets no checksum
 */
public record StoreCapabilities(boolean conditionalPut, boolean md5Verified) {}
