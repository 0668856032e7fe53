/** Log events with key-value pairs, on slf4j 1.7 and 2, and the one thread that writes them. */
@NullMarked
package dev.outrigger.log;

import org.jspecify.annotations.NullMarked;
