/** What the tests of several modules share. It compiles without the library, and is not published. */
@NullMarked
package dev.outrigger.testing;

import org.jspecify.annotations.NullMarked;
