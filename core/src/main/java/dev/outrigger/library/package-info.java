/** The libraries that a host brings, and the lowest versions of them that work. */
@NullMarked
package dev.outrigger.library;

import org.jspecify.annotations.NullMarked;
