package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the external programs that take part in tests. Without the program a test is skipped, or fails if the environment variable {@code
 * REQUIRE_TEST_CLIENTS} is {@code true}.
 */
public final class Programs {

    /** Debian installs servers in directories that are not in the path of every user. */
    private static final List<String> MORE_PLACES = List.of("/usr/sbin", "/usr/local/sbin", "/sbin");

    private Programs() {}

    /** Returns the path of a program. */
    public static String path(String name) {
        assumeLinux();
        return need(name, find(name));
    }

    /** Returns the path of a Python with the package {@code prometheus_client}. */
    public static String pythonWithPrometheusClient() {
        assumeLinux();
        Optional<String> python = Stream.of("/usr/bin/python3", "python3")
                .filter(Programs::hasPrometheusClient)
                .findFirst();
        return need("python3-prometheus-client", python);
    }

    /** Programs of the same name differ elsewhere, such as tar, openssl and bash on macOS. */
    private static void assumeLinux() {
        Systems.assumeLinux("its programs");
    }

    private static boolean hasPrometheusClient(String python) {
        if (find(python).isEmpty()) {
            return false;
        }
        return Running.toEnd(List.of(python, "-c", "import prometheus_client"), "")
                        .code()
                == 0;
    }

    private static Optional<String> find(String name) {
        if (name.startsWith("/")) {
            return Optional.of(name).filter(path -> Files.isExecutable(Path.of(path)));
        }
        return Stream.concat(
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)),
                        MORE_PLACES.stream())
                .map(place -> Path.of(place, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    private static String need(String name, Optional<String> found) {
        if (found.isEmpty() && "true".equals(System.getenv("REQUIRE_TEST_CLIENTS"))) {
            fail("%s is not installed, and REQUIRE_TEST_CLIENTS is true", name);
        }
        assumeTrue(found.isPresent(), name + " is not installed");
        return found.orElseThrow();
    }
}
