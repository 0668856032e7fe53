/**
 * Files that an operator provides. {@link dev.outrigger.file.TextFile} reads a token or a password from a file.
 * {@link dev.outrigger.file.UnusableFileException} reports that a configured file cannot be used. A
 * {@link dev.outrigger.file.WatchedResource} is loaded again when its files change.
 */
@NullMarked
package dev.outrigger.file;

import org.jspecify.annotations.NullMarked;
