package dev.outrigger.backup.internal.store;

/** The maximum length of an object that is written in one step. */
public final class SmallContent {

    static final int MAX_BYTES = 64 * 1024 * 1024;

    private SmallContent() {}

    public static void check(ObjectName name, byte[] content) {
        if (content.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "bytes of " + name + ": " + content.length + " (expected: <= " + MAX_BYTES + ")");
        }
    }
}
