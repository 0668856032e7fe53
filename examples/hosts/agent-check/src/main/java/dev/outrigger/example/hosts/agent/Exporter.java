package dev.outrigger.example.hosts.agent;

import dev.outrigger.testing.ProjectFiles;
import java.nio.file.Path;

/** A version of jmx_exporter. Their classes have the same names, so a JVM can have only one. */
public enum Exporter {
    V1_0_1("jmx_prometheus_javaagent.jar", "1.x"),
    V0_20_0("jmx_prometheus_javaagent-0.20.0.jar", "0.20");

    private final String jar;
    private final String names;

    Exporter(String jar, String names) {
        this.jar = jar;
        this.names = names;
    }

    Path jar() {
        return ProjectFiles.file("examples/hosts/agent-check/target/" + jar);
    }

    /** Returns the value of the agent's setting {@code exporter-names} that gives the series of this version. */
    String names() {
        return names;
    }
}
