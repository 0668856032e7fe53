/** Deprecated: use {@link dev.outrigger.json.JsonSchema}. */
@NullMarked
package dev.outrigger.schema;

import org.jspecify.annotations.NullMarked;
