package dev.outrigger.internal.metrics;

import dev.outrigger.testing.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the {@link Programs} that parse expositions. */
public final class PrometheusTools {

    /** Remembered, because the search starts a process that takes as long as the script. Empty until Python is found. */
    private static volatile String interpreter = "";

    private PrometheusTools() {}

    /** Runs the linter of Prometheus, and returns its output. */
    public static String promtool(byte[] exposition) throws Exception {
        return run(exposition, Programs.path("promtool"), "check", "metrics");
    }

    /** Runs a Python script that can import {@code prometheus_client}. */
    public static String python(String script, byte[] input) throws Exception {
        if (interpreter.isEmpty()) {
            interpreter = Programs.pythonWithPrometheusClient();
        }
        return run(input, interpreter, "-c", script);
    }

    private static String run(byte[] input, String... command) throws IOException, InterruptedException {
        Path stdin = Files.createTempFile("outrigger-exposition", ".txt");
        try {
            Files.write(stdin, input);
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(stdin.toFile())
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return output;
        } finally {
            Files.delete(stdin);
        }
    }
}
