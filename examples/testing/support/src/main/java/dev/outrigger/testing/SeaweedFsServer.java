package dev.outrigger.testing;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A real SeaweedFS on loopback, without buckets. Its administrator has the keys of {@link S3Proxy}. Each other user has an IAM policy, its
 * name as access key, and the same secret key. Used by one thread.
 */
public final class SeaweedFsServer implements AutoCloseable {

    private static final String IDENTITY = """
            {"name": "%1$s", "credentials": [{"accessKey": "%1$s", "secretKey": "%2$s"}], %3$s}""";
    private static final String OPTIONS =
            "-ip=127.0.0.1 -ip.bind=127.0.0.1 -s3.ip.bind=127.0.0.1 -s3 -s3.port.iceberg=0 -master.telemetry=false"
                    + " -master.peers=none -master.volumeSizeLimitMB=256 -volume.max=100 -volume.preStopSeconds=0";

    private final Path identities;
    private final int port;
    private final Supplier<Running> starter;
    private Running process;

    private SeaweedFsServer(Path identities, int port, Supplier<Running> starter, Running process) {
        this.identities = identities;
        this.port = port;
        this.starter = starter;
        this.process = process;
    }

    /**
     * Starts the server, without waiting for it.
     *
     * @param policies of the users, by name
     */
    public static SeaweedFsServer start(Path directory, Map<String, String> policies) throws IOException {
        Path identities = Files.writeString(directory.resolve("identities.json"), identities(policies.keySet()));
        int port = FreePorts.next();
        List<String> command = new ArrayList<>(List.of(
                Programs.path("weed"), "server", "-dir=" + directory, "-s3.config=" + identities, "-s3.port=" + port));
        command.addAll(List.of(OPTIONS.split(" ", -1)));
        if (!policies.isEmpty()) {
            command.add(
                    "-s3.iam.config=" + Files.writeString(directory.resolve("iam.json"), iamConfiguration(policies)));
        }
        Stream.of(
                        "master.port",
                        "master.port.grpc",
                        "volume.port",
                        "volume.port.grpc",
                        "filer.port",
                        "filer.port.grpc",
                        "s3.port.grpc")
                .forEach(option -> command.add("-" + option + "=" + FreePorts.next()));
        Supplier<Running> starter = () -> Running.start(directory, "weed", command);
        return new SeaweedFsServer(identities, port, starter, starter.get());
    }

    private static String identities(Set<String> users) {
        List<String> all = new ArrayList<>(List.of(IDENTITY.formatted(
                S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY, "\"actions\": [\"Admin\", \"Read\", \"Write\", \"List\"]")));
        users.forEach(
                name -> all.add(IDENTITY.formatted(name, S3Proxy.SECRET_KEY, "\"policyNames\": [\"" + name + "\"]")));
        return "{\"identities\": " + all + "}";
    }

    private static String iamConfiguration(Map<String, String> policies) {
        List<String> all = new ArrayList<>();
        policies.forEach((name, policy) -> all.add("{\"name\": \"" + name + "\", \"document\": " + policy + "}"));
        return "{\"policy\": {\"defaultEffect\": \"Deny\", \"storeType\": \"memory\"}, \"policies\": " + all + "}";
    }

    /** Revokes the keys of all other users. That takes a restart, which the caller waits for. */
    public void keepUsers(Set<String> users) throws IOException {
        Files.writeString(identities, identities(users));
        process.terminate();
        process.awaitEnd();
        process = starter.get();
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Returns the log so far. */
    public String output() {
        return process.output();
    }

    @Override
    public void close() {
        process.kill();
    }
}
