package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an operator has on the day of a disaster: the guide, the bucket, the keys and the backup tool. Also fills and reads the example nodes.
 * Used by one thread.
 */
public final class RecoveryDrill implements AutoCloseable {

    public static final String LOCATION = "s3://" + S3Proxy.BUCKET + "/kv";
    public static final int KEYS = 500;

    /** The heading of the guide that only the drill of a cluster follows. */
    public static final String LOST_MEMBER = "One member of a cluster";

    /** The heading of the guide that only a node with directories as tables can follow. */
    public static final String STOPPED_NODE = "Restore a stopped node";

    private final PageCommands guide;
    private final Path signingKey;
    private final S3Proxy bucket;

    private RecoveryDrill(PageCommands guide, Path signingKey, S3Proxy bucket) {
        this.guide = guide;
        this.signingKey = signingKey;
        this.bucket = bucket;
    }

    /** Starts an empty bucket, and prepares a shell in an empty directory. */
    public static RecoveryDrill start(Path directory) throws IOException {
        Programs.path("curl");
        Programs.path("redis-cli");
        PageCommands guide = PageCommands.of("docs/operations/disaster-recovery.md", directory);
        guide.follow("Restore and disaster recovery");
        installTool(directory);
        Path key = Files.writeString(directory.resolve("backup-key"), "kept away from the node", US_ASCII);
        S3Proxy bucket = S3Proxy.start();
        guide.set("KEY", key);
        guide.set("AWS_EC2_METADATA_DISABLED", true);
        guide.set("PATH", Jdk.firstInPath());
        guide.set("AWS_ENDPOINT_URL", bucket.endpoint());
        guide.set("AWS_REGION", "us-east-1");
        guide.set("AWS_ACCESS_KEY_ID", S3Proxy.ACCESS_KEY);
        guide.set("AWS_SECRET_ACCESS_KEY", S3Proxy.SECRET_KEY);
        return new RecoveryDrill(guide, key, bucket);
    }

    /**
     * Puts the backup tool into a directory. The real jar exists only after {@code mvn package}. This one has its name and main class, and
     * refers to the classes of the build.
     */
    public static void installTool(Path directory) throws IOException {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, "dev.outrigger.backup.tool.BackupTool");
        main.putValue("Enable-Native-Access", "ALL-UNNAMED");
        main.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.contains("logback-")) // The tool has no log.
                        .map(entry -> Path.of(entry).toUri().toASCIIString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(directory.resolve("outrigger-backup-tool.jar")), manifest).close();
    }

    public PageCommands guide() {
        return guide;
    }

    /** Returns the JVM options of a node with which the AWS SDK finds the keys of the bucket. */
    public static List<String> machineOptions() {
        return List.of("-Daws.accessKeyId=" + S3Proxy.ACCESS_KEY, "-Daws.secretAccessKey=" + S3Proxy.SECRET_KEY);
    }

    /** Returns the options of a node that signs its backups. */
    public List<String> nodeOptions() {
        return List.of(
                "--backup-root=" + LOCATION,
                "--s3-endpoint=" + bucket.endpoint(),
                "--backup-signing-key-file=" + signingKey);
    }

    /** Returns the environment of a node that signs its backups and keeps two, with further settings such as {@code BACKUP_PAUSED=true}. */
    public List<String> nodeSettings(String... more) {
        return Stream.concat(
                        Stream.of(
                                "BACKUP_LOCATION=" + LOCATION,
                                "S3_ENDPOINT=" + bucket.endpoint(),
                                "BACKUP_SIGNING_KEY_FILE=" + signingKey,
                                "BACKUP_KEEP_LAST=2"),
                        Stream.of(more))
                .map("OUTRIGGER_"::concat)
                .toList();
    }

    /** Sends the later commands of the guide to a sidecar on loopback. */
    public void useSidecar(int port) {
        guide.set("NODE", "http://127.0.0.1:" + port);
    }

    /** Follows the steps that a node without directories and a lost cluster share, after the replacement has started. */
    public void restoreLostNode() {
        List.of("Choose the backup", "Restore into an empty node", "Finish the recovery")
                .forEach(guide::follow);
    }

    /** Returns the body of a request for a backup that the rule of the schedule may delete. */
    public static String backupRequest(String id) {
        return "{\"backup_id\":\"%s\",\"location\":\"%s\",\"rule\":\"default\"}".formatted(id, LOCATION);
    }

    /** Sets each of {@link #KEYS} keys to a value that ends with its name. */
    public static void fill(int port, String prefix, String value) {
        List<String> commands = IntStream.range(0, KEYS)
                .mapToObj(i -> "SET " + prefix + i + " " + value + ":" + prefix + i)
                .toList();
        assertThat(redis(port, commands)).hasSize(KEYS).containsOnly("OK");
    }

    /** Returns all keys of a node or cluster, with their values. */
    public static Map<String, String> content(int port) {
        List<String> keys = redis(port, List.of(), "--scan");
        List<String> values = redis(port, keys.stream().map(key -> "GET " + key).toList());
        Map<String, String> content = new TreeMap<>();
        for (int i = 0; i < keys.size(); i++) {
            content.put(keys.get(i), values.get(i));
        }
        return content;
    }

    private static List<String> redis(int port, List<String> commands, String... options) {
        List<String> client = new ArrayList<>(List.of(Programs.path("redis-cli"), "-p", String.valueOf(port)));
        client.addAll(List.of(options));
        Running.Outcome outcome = Running.toEnd(
                client, commands.stream().map(command -> command + "\n").collect(Collectors.joining()));
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output().lines().toList();
    }

    @Override
    public void close() {
        bucket.close();
    }
}
