/**
 * How the library lives in the process of its host: its threads, its log, the libraries that it needs, and its own version.
 * Log events have key-value pairs, work on SLF4J 1.7 and 2, and are written by one thread.
 */
@NullMarked
package dev.outrigger.internal.runtime;

import org.jspecify.annotations.NullMarked;
