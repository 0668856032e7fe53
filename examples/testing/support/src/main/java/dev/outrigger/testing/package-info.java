/** What the tests of several modules share. It uses nothing of the library, and is not published. */
@NullMarked
package dev.outrigger.testing;

import org.jspecify.annotations.NullMarked;
