package dev.outrigger.netty;

import dev.outrigger.internal.runtime.Library;
import dev.outrigger.ops.UnsupportedLibraryException;
import java.util.List;
import java.util.function.Supplier;

/** Turns a library on the class path that is missing or too old into an error that names it. Needs none of them itself. */
final class RequiredLibraries {

    private static final List<Library> LIBRARIES = List.of(
            new Library("netty-transport", "io.netty.channel.EventLoopGroup", "4.1.86"),
            new Library("jackson-core", "com.fasterxml.jackson.core.JsonFactory", "2.13"),
            new Library("slf4j-api", "org.slf4j.Logger", "1.7.26"));

    private RequiredLibraries() {}

    /**
     * Starts a sidecar if the libraries can work.
     *
     * @throws SidecarStartException if one cannot; its message has the versions needed
     */
    static OpsSidecar check(Supplier<OpsSidecar> start) {
        try {
            Library.requireAll(LIBRARIES);
            return start.get();
        } catch (UnsupportedLibraryException e) {
            throw new SidecarStartException(String.valueOf(e.getMessage()), e);
        } catch (LinkageError e) {
            UnsupportedLibraryException named = Library.unlinked(e, LIBRARIES);
            throw new SidecarStartException(String.valueOf(named.getMessage()), named);
        }
    }
}
