package dev.outrigger.internal.metrics;

/** Writes one repaired family, in as many calls as it takes. It only appends. For one thread at a time. */
sealed interface FamilyWriter permits LineWriter, ProtobufWriter {

    /**
     * Writes until the buffer has at least a size, or the family ends.
     *
     * @return whether the family has ended
     */
    boolean writeUpTo(Utf8Buffer out, int bytes);
}
