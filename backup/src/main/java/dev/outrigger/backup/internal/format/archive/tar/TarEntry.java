package dev.outrigger.backup.internal.format.archive.tar;

/**
 * The header of a file or directory in a tar, not validated.
 *
 * @param name may be any text
 * @param bytes the length of the content that follows
 */
public record TarEntry(String name, boolean directory, long bytes) {}
