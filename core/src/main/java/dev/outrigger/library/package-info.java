/** What the host provides: its libraries, with the lowest versions that work, and its permissions. */
@NullMarked
package dev.outrigger.library;

import org.jspecify.annotations.NullMarked;
