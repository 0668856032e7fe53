package dev.outrigger.netty;

import dev.outrigger.naming.LibraryNames;
import dev.outrigger.naming.NameKind;
import dev.outrigger.naming.Namespace;
import dev.outrigger.ops.internal.LibraryRegistrar;
import dev.outrigger.version.OutriggerVersion;
import java.util.Map;
import java.util.function.Supplier;

/** The lines that the host and extensions add to {@code GET /?verbose}. Used by one thread. */
final class CustomStatusLines {

    private final Namespace<Supplier<String>> lines = new Namespace<>(NameKind.LINE);

    /** Adds a line. It replaces an earlier one with the same name, unless one of the two gives way. */
    void put(String name, Supplier<String> line) {
        lines.put(name, line instanceof LibraryRegistrar.Line, line);
    }

    /** Returns the lines by the names that are in effect. The last one tells the version of the library. */
    Map<String, Supplier<String>> resolve(LibraryNames names) {
        String version = "Outrigger " + OutriggerVersion.get();
        put("sidecar", new LibraryRegistrar.Line(() -> version));
        return lines.resolve(names);
    }
}
