/** Tells the sidecar which of the things that are registered belong to the library, so that their names can give way to the host's. */
@NullMarked
package dev.outrigger.ops.internal;

import org.jspecify.annotations.NullMarked;
