package dev.outrigger.metrics.internal.write;

import dev.outrigger.metrics.internal.encoding.Utf8Buffer;

/** Writes one repaired family, in as many calls as it takes. It only appends. For one thread at a time. */
public sealed interface FamilyWriter permits LineWriter, ProtobufWriter {

    /**
     * Writes until the buffer has at least a size, or the family ends.
     *
     * @return whether the family has ended
     */
    boolean writeUpTo(Utf8Buffer out, int bytes);
}
