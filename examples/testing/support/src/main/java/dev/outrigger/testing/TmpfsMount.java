package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** A separate in-memory file system, if this process may mount one. */
public final class TmpfsMount implements AutoCloseable {

    private final Path directory;
    private final boolean mounted;

    private TmpfsMount(Path directory, boolean mounted) {
        this.directory = directory;
        this.mounted = mounted;
    }

    /**
     * Mounts a file system over a directory.
     *
     * @param options of the file system, such as {@code size=1m,nr_inodes=16}
     */
    public static TmpfsMount mount(Path directory, String options) {
        List<String> command = List.of("mount", "-t", "tmpfs", "-o", options, "none", directory.toString());
        try {
            return new TmpfsMount(directory, Running.toEnd(command, "").code() == 0);
        } catch (UncheckedIOException e) { // This system has no such program.
            return new TmpfsMount(directory, false);
        }
    }

    /** Mounts a file system, or skips the calling test if this process may not. */
    public static TmpfsMount mountOrSkip(Path directory, String options) {
        TmpfsMount mount = mount(directory, options);
        assumeTrue(mount.isMounted(), "this process may not mount a file system");
        return mount;
    }

    /** Tells whether the file system is mounted. */
    public boolean isMounted() {
        return mounted;
    }

    @Override
    public void close() {
        if (mounted) {
            Running.Outcome outcome = Running.toEnd(List.of("umount", directory.toString()), "");
            assertThat(outcome.code()).as(outcome.output()).isZero();
        }
    }
}
