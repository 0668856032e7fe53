/** The version of Outrigger itself. */
@NullMarked
package dev.outrigger.version;

import org.jspecify.annotations.NullMarked;
