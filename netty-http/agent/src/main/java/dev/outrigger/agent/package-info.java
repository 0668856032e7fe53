/**
 * The sidecar as a Java agent. A <em>preset</em> is a file of settings for one product.
 *
 * <p>{@code Launcher}, {@code Arguments}, {@code MainClassFilter} and {@code Presets} run before the version of the JVM is checked. The build
 * compiles them for Java 8, and they use no library.
 */
@NullMarked
package dev.outrigger.agent;

import org.jspecify.annotations.NullMarked;
