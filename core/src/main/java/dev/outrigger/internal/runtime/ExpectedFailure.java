package dev.outrigger.internal.runtime;

/**
 * Marks an exception that reports a state of the world, such as a store that refuses a request, and no bug. The log shows it in one line,
 * whatever its causes are. An {@link java.io.IOException} needs no mark, unless an unchecked exception wraps or causes it, or
 * another library has created it.
 */
public interface ExpectedFailure {}
