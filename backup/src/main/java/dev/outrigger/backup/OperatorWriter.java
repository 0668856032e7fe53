package dev.outrigger.backup;

import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.internal.text.TypedValues;

/** The writer name that an operator has set. */
final class OperatorWriter {

    private OperatorWriter() {}

    /**
     * Reads a name. Refuses the texts that many nodes would get by mistake, and would then share as their name: {@code none}, which removes the
     * value of other settings, and a variable that was not expanded.
     *
     * @throws IllegalArgumentException for these, and for a name that is too long
     */
    static WriterName parse(String text) {
        if (TypedValues.is(text, "none") || text.contains("$")) {
            throw new IllegalArgumentException("no name");
        }
        return new WriterName(text);
    }
}
