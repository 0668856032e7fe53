package dev.outrigger.backup.internal.format.manifest;

import static java.util.Objects.requireNonNull;

import java.util.Set;
import java.util.regex.Pattern;

/** The host's product that writes a backup: its name, such as {@code kv-node}, and its version as shown to people. */
public record HostProduct(String name, String version) {

    static final Pattern ALLOWED = Pattern.compile("[a-z][a-z0-9_-]{0,47}");

    /** Fields of the manifest that a product's version field must not replace. */
    private static final Set<String> RESERVED = Set.of("format_version", "min_reader_version");

    /** @throws IllegalArgumentException if the name is malformed */
    public HostProduct {
        requireNonNull(version, "version");
        if (!ALLOWED.matcher(name).matches() || RESERVED.contains(versionField(name))) {
            throw new IllegalArgumentException(
                    "product: '" + name + "' (expected: " + ALLOWED + ", not 'format', not 'min_reader')");
        }
    }

    /** Returns the name of the manifest's field for the version, such as {@code kv_node_version}. */
    public String versionField() {
        return versionField(name);
    }

    private static String versionField(String name) {
        return name.replace('-', '_') + "_version";
    }
}
