package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.utils.internal.SystemSettingUtilsTestBackdoor;

/** The variables and profiles of one test, in place of those of this machine. All services are at one endpoint, and the machine has no role. */
final class AwsSettings implements AutoCloseable {

    /** All tests run with this property. */
    private static final String METADATA_DISABLED = "aws.disableEc2Metadata";

    final Map<String, String> properties = new HashMap<>();

    /** Whether clients are created as the tool does it, and not as a node does. */
    boolean ownsProcess;

    private final Map<String, String> variables = new HashMap<>();
    private final List<S3Connection> connections = new ArrayList<>();
    private final Path home;

    AwsSettings(Path home, FakeS3 s3, String scheme) {
        this.home = home;
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("AWS_"))
                .forEach(name -> SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(name, null));
        set("AWS_EC2_METADATA_DISABLED", "true");
        set("AWS_ENDPOINT_URL", scheme + "://127.0.0.1:" + s3.port());
        set("AWS_CONFIG_FILE", home.resolve("config"));
        set("AWS_SHARED_CREDENTIALS_FILE", home.resolve("none"));
    }

    void set(String variable, Object value) {
        variables.put(variable, value.toString());
        SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(variable, value.toString());
    }

    void unset(String variable) {
        variables.remove(variable);
        SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(variable, null);
    }

    /** Writes the default profile, which other sections may follow. A semicolon ends a line. */
    void profile(String lines) throws IOException {
        Files.writeString(home.resolve("config"), "[default]\n" + lines.replace("; ", "\n"));
    }

    /** Sets up the service account of a pod. */
    void webIdentity() throws IOException {
        set("AWS_ROLE_ARN", "arn:aws:iam::111122223333:role/backups");
        set("AWS_WEB_IDENTITY_TOKEN_FILE", Files.writeString(home.resolve("token"), FakeS3.WEB_TOKEN));
    }

    /** Lets the SDK ask for the role of the machine, but only a server of the test. */
    void machineRoleAt(int port) {
        set("AWS_EC2_METADATA_SERVICE_ENDPOINT", "http://127.0.0.1:" + port);
        set("AWS_EC2_METADATA_DISABLED", "false");
        System.setProperty(METADATA_DISABLED, "false");
    }

    S3Environment environment() {
        return new S3Environment(properties::get, variables::get);
    }

    ObjectStore open() throws IOException {
        return open(S3Settings.builder());
    }

    ObjectStore open(S3Settings.Builder settings) throws IOException {
        List<String> hidden = new ArrayList<>();
        S3Connection connection;
        try {
            connection = S3Connection.open(
                    settings.attempts(2).build(),
                    new PartBuffers(home, 1),
                    environment(),
                    System::nanoTime,
                    property -> {
                        if (ownsProcess) {
                            hidden.add(property);
                            System.setProperty(property, "");
                        }
                        return ownsProcess;
                    });
        } finally {
            hidden.forEach(System::clearProperty);
        }
        connections.add(connection);
        return new S3Store(connection, new S3Location(FakeS3.BUCKET, "kv"));
    }

    /** Sends one request with a new client. */
    void list() throws IOException {
        open().list("", "", 1);
    }

    @Override
    public void close() {
        System.setProperty(METADATA_DISABLED, "true"); // First, while the endpoint is still that of the test.
        connections.forEach(S3Connection::close);
        SystemSettingUtilsTestBackdoor.clearEnvironmentVariableOverrides();
    }
}
