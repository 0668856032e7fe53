/** A browser for the tests of the status page. These are in the packages of the examples whose nodes they start. */
@NullMarked
package dev.outrigger.example.browser;

import org.jspecify.annotations.NullMarked;
