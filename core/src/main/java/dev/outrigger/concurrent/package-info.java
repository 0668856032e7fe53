/** Background threads, lazy values and calls that a security manager may refuse, for the other packages of this project. */
@NullMarked
package dev.outrigger.concurrent;

import org.jspecify.annotations.NullMarked;
