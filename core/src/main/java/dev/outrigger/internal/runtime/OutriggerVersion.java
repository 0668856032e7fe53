package dev.outrigger.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/** The version of Outrigger itself. It comes from a resource, because the manifest of a shaded jar is that of the host. */
public final class OutriggerVersion {

    private static final String UNKNOWN = "unknown";
    private static final String VERSION = read();

    private OutriggerVersion() {}

    /** Returns the version, or {@code unknown} if the host's build has dropped the resource. The first call reads it. */
    public static String get() {
        return VERSION;
    }

    private static String read() {
        try (InputStream in = OutriggerVersion.class.getResourceAsStream("version.txt")) {
            return in == null ? UNKNOWN : new String(in.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
