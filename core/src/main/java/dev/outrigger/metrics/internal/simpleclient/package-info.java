/** Reads a registry of simpleclient as families. */
@NullMarked
package dev.outrigger.metrics.internal.simpleclient;

import org.jspecify.annotations.NullMarked;
