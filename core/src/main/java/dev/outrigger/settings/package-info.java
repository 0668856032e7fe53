/**
 * Settings that an operator can change without a new build of the host. Start with
 * {@link dev.outrigger.settings.Settings}, which reads them from a map, a file or the environment.
 * {@link dev.outrigger.settings.Setting} lists them.
 */
@NullMarked
package dev.outrigger.settings;

import org.jspecify.annotations.NullMarked;
