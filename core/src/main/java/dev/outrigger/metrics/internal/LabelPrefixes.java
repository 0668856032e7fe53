package dev.outrigger.metrics.internal;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes the text before each label value of a line, and caches it for the next lines with the same label names.
 *
 * <p>Names are compared by reference: libraries use the same strings for all samples of a family. For one thread at a time.
 */
final class LabelPrefixes {

    private Encoded last = Encoded.NONE;

    /** The lines of a histogram alternate between two lists of names: with {@code le} and without. */
    private Encoded beforeLast = Encoded.NONE;

    /**
     * Returns the text before each value: an opening brace and {@code a="} for the first label, {@code ",b="} for the others. The
     * arrays must not be changed.
     *
     * @throws IllegalArgumentException if a name is invalid or duplicate
     */
    byte[][] of(List<String> labelNames) {
        if (!last.isOf(labelNames)) {
            Encoded next = beforeLast.isOf(labelNames) ? beforeLast : Encoded.of(labelNames);
            beforeLast = last;
            last = next;
        }
        return last.prefixes;
    }

    /** A list of names and its prefixes. */
    private static final class Encoded {

        private static final Encoded NONE = new Encoded(new String[0], new byte[0][]);

        private final String[] names;
        private final byte[][] prefixes;

        private Encoded(String[] names, byte[][] prefixes) {
            this.names = names;
            this.prefixes = prefixes;
        }

        static Encoded of(List<String> labelNames) {
            String[] names = labelNames.toArray(new String[0]);
            List<String> valid = LabelName.repairAll(labelNames);
            byte[][] prefixes = new byte[names.length][];
            for (int i = 0; i < names.length; i++) {
                String prefix = (i == 0 ? "{" : "\",") + valid.get(i) + "=\"";
                prefixes[i] = prefix.getBytes(StandardCharsets.US_ASCII);
            }
            return new Encoded(names, prefixes);
        }

        @SuppressWarnings("ReferenceEquality") // Equal strings that are not identical are only encoded again.
        boolean isOf(List<String> labelNames) {
            if (labelNames.size() != names.length) {
                return false;
            }
            for (int i = 0; i < names.length; i++) {
                if (names[i] != labelNames.get(i)) {
                    return false;
                }
            }
            return true;
        }
    }
}
