/** Reads the numbers of MBeans as families. */
@NullMarked
package dev.outrigger.metrics.internal.jmx;

import org.jspecify.annotations.NullMarked;
