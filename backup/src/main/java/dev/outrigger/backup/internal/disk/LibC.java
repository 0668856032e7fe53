package dev.outrigger.backup.internal.disk;

import com.sun.jna.Native;

/**
 * Functions of the C library that Java does not offer. Each returns -1 if it fails. The class throws a {@link LinkageError} or another
 * error if JNA is missing or does not work.
 */
final class LibC {

    /** The values of Linux on every architecture that current JDKs support. */
    static final int O_RDONLY = 0;

    static final int O_CLOEXEC = 0x80000;

    static {
        Native.register(LibC.class, "c");
    }

    private LibC() {}

    /** {@code open(2)}: returns a descriptor that the caller closes. */
    static native int open(String path, int flags);

    /** {@code syncfs(2)} for the file system of a descriptor. */
    static native int syncfs(int descriptor);

    /** {@code close(2)}. */
    static native int close(int descriptor);

    /** Returns the {@code errno} of the last call of this thread. */
    static int lastError() {
        return Native.getLastError();
    }
}
