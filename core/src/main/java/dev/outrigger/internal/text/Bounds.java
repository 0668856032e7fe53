package dev.outrigger.internal.text;

/** Checks numeric arguments, so that all refusals have the same words. */
public final class Bounds {

    private Bounds() {}

    /** Throws an {@link IllegalArgumentException} that names the value if it is below the minimum. */
    public static void requireAtLeast(long minimum, String name, long value) {
        if (value < minimum) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: >= " + minimum + ")");
        }
    }
}
