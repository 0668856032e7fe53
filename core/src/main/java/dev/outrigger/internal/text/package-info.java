/** Reads what people type, compares it with the names that they may mean, and shortens what they read. */
@NullMarked
package dev.outrigger.internal.text;

import org.jspecify.annotations.NullMarked;
