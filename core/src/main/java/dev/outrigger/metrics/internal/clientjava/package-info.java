/** Reads a registry of client_java 1.x as families. Loaded only if the host has that library. */
@NullMarked
package dev.outrigger.metrics.internal.clientjava;

import org.jspecify.annotations.NullMarked;
