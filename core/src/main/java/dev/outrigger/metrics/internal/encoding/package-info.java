/** Text and numbers as bytes, without intermediate objects. */
@NullMarked
package dev.outrigger.metrics.internal.encoding;

import org.jspecify.annotations.NullMarked;
