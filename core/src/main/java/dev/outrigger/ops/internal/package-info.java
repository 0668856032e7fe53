/**
 * Connects the sidecar with the extensions of the library. The sidecar learns which of the registered things belong to the library, since it
 * pauses only the host's code. The extensions learn the sidecar's settings.
 */
@NullMarked
package dev.outrigger.ops.internal;

import org.jspecify.annotations.NullMarked;
