package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkPlugin;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.utils.internal.SystemSettingUtilsTestBackdoor;

/** Where the requests of a node go, with the variables and profiles of the AWS SDK, and what a failure says about that. */
class SdkEndpointTest {

    private static final String PROFILES = """
            [profile general]
            endpoint_url = http://localhost:2
            region = garage
            [profile service]
            endpoint_url = http://localhost:2
            services = own
            [services own]
            s3 =
              endpoint_url = http://localhost:3
            [profile virtual]
            s3 =
              addressing_style = virtual
            [profile amazon]
            region = eu-west-3
            [profile lost]
            services = typo
            [profile process]
            credential_process = false
            [profile circle]
            role_arn = arn:aws:iam::111122223333:role/backups
            source_profile = circle
            """;

    private final Properties before = (Properties) System.getProperties().clone();
    private final Map<String, String> variables = new HashMap<>();
    private final S3Settings.Builder settings =
            S3Settings.builder().credentials(() -> FakeS3.KEYS).attempts(1);

    @TempDir
    Path home;

    @BeforeEach
    void hideTheSettingsOfThisMachine() throws IOException {
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("AWS_"))
                .forEach(name -> SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(name, null));
        System.setProperty("aws.disableEc2Metadata", "true");
        System.setProperty(
                "aws.configFile",
                Files.writeString(home.resolve("config"), PROFILES).toString());
        System.setProperty("aws.sharedCredentialsFile", home.resolve("none").toString());
    }

    @AfterEach
    void restore() {
        SystemSettingUtilsTestBackdoor.clearEnvironmentVariableOverrides();
        System.setProperties(before);
    }

    private S3Connection connect(S3Settings.Builder given, String assignments) throws StoreException {
        for (String assignment : assignments.split(" ", -1)) {
            String[] parts = assignment.split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        variables.forEach(SystemSettingUtilsTestBackdoor::addEnvironmentVariableOverride);
        return S3Connection.open(
                given.build(),
                new PartBuffers(home, 1),
                new S3Environment(name -> null, variables::get),
                System::nanoTime);
    }

    /** Checks the URL and the region of a request, and ends it before it is sent. */
    private void assertRequest(String assignments, String expected) throws StoreException {
        ExecutionInterceptor abort = new ExecutionInterceptor() {
            @Override
            public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
                SdkHttpRequest request = context.httpRequest();
                throw new CancellationException(request.getUri() + " "
                        + request.firstMatchingHeader("Authorization")
                                .orElseThrow()
                                .split("/", -1)[2]);
            }
        };
        SdkPlugin plugin = client -> client.overrideConfiguration(client.overrideConfiguration().toBuilder()
                .addExecutionInterceptor(abort)
                .build());
        // Should the interceptor ever be skipped, the request ends at this closed port.
        try (S3Connection connection = connect(settings, assignments + " HTTP_PROXY=127.0.0.1:1")) {
            assertThatThrownBy(() -> connection
                            .client()
                            .headObject(head -> head.bucket("backups")
                                    .key("a")
                                    .overrideConfiguration(request -> request.addPlugin(plugin))))
                    .hasMessage(expected);
        }
    }

    private void list(S3Settings.Builder given, String assignments) throws IOException {
        try (S3Connection connection = connect(given, assignments)) {
            new S3Store(connection, new S3Location("backups", "p")).list("", "", 1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS_ENDPOINT_URL=http://localhost:1                                        | http://localhost:1/backups/a us-east-1
            AWS_ENDPOINT_URL=http://localhost:1/s3/                                    | http://localhost:1/s3/backups/a us-east-1
            AWS_ENDPOINT_URL=http://localhost:1 AWS_ENDPOINT_URL_S3=http://localhost:4 | http://localhost:4/backups/a us-east-1
            AWS_ENDPOINT_URL=http://localhost:1 AWS_ENDPOINT_URL_S3=                   | http://localhost:1/backups/a us-east-1
            AWS_ENDPOINT_URL=http://localhost:1 AWS_PROFILE=service                    | http://localhost:1/backups/a us-east-1
            AWS_ENDPOINT_URL=http://localhost:1 AWS_PROFILE=virtual                    | http://backups.localhost:1/a us-east-1
            AWS_PROFILE=general                                                        | http://localhost:2/backups/a garage
            AWS_PROFILE=general AWS_DEFAULT_REGION=auto                                | http://localhost:2/backups/a auto
            AWS_PROFILE=general AWS_USE_FIPS_ENDPOINT=true                             | http://localhost:2/backups/a garage
            AWS_PROFILE=general AWS_USE_DUALSTACK_ENDPOINT=true                        | http://localhost:2/backups/a garage
            AWS_PROFILE=service                                                        | http://localhost:3/backups/a us-east-1
            AWS_PROFILE=service AWS_ENDPOINT_URL=                                      | http://localhost:3/backups/a us-east-1
            AWS_PROFILE=amazon                                                         | https://backups.s3.eu-west-3.amazonaws.com/a eu-west-3
            """)
    void aRequestGoesWhereThatOfTheAwsCliGoes(String assignments, String expected) throws Exception {
        assertRequest(assignments, expected);
    }

    @Test
    @Tag("newest")
    void configuredEndpointsCanBeIgnored() throws Exception {
        assertRequest(
                "AWS_PROFILE=amazon AWS_ENDPOINT_URL=http://localhost:1 AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true",
                "https://backups.s3.eu-west-3.amazonaws.com/a eu-west-3");
    }

    @Test
    void anOwnEndpointWinsAndTakesNothingFromTheProfile() throws Exception {
        settings.endpoint(URI.create("http://localhost:5"));
        assertRequest("AWS_PROFILE=general AWS_ENDPOINT_URL_S3=nonsense", "http://localhost:5/backups/a us-east-1");
    }

    @Test
    void anEmptyNameMeansTheDefaultProfile() throws Exception {
        Files.writeString(home.resolve("config"), "[default]\nendpoint_url = http://localhost:4\nregion = garage\n");

        assertRequest("AWS_PROFILE=", "http://localhost:4/backups/a garage");
    }

    @Test
    void anEmptyNameTakesTheKeysOfTheDefaultProfile() throws Exception {
        Files.writeString(home.resolve("config"), "[default]\naws_access_key_id = id\naws_secret_access_key = key\n");
        try (FakeS3 s3 = new FakeS3()) {
            s3.answer(".*", Answer.xml("<ListBucketResult><KeyCount>0</KeyCount></ListBucketResult>"));

            list(S3Settings.builder(), "AWS_PROFILE= AWS_ENDPOINT_URL=" + s3.endpoint());

            assertThat(s3.calls).hasSize(1);
        }
    }

    @Test
    void anOwnPathStyleWins() throws Exception {
        settings.pathStyle(false);
        assertRequest("AWS_ENDPOINT_URL=http://localhost:1", "http://backups.localhost:1/a us-east-1");
        settings.pathStyle(true);
        assertRequest("AWS_PROFILE=virtual", "http://localhost:1/backups/a us-east-1");
    }

    @Test
    void anotherStoreIsNotFollowedToAnotherRegion() throws Exception {
        try (FakeS3 s3 = new FakeS3()) {
            s3.answer(".*", new Answer(301, Map.of("x-amz-bucket-region", "other"), new byte[0]));

            assertThatThrownBy(() -> list(settings, "AWS_ENDPOINT_URL=" + s3.endpoint()))
                    .hasMessageStartingWith("The store at " + s3.endpoint())
                    .hasMessageEndingWith("Set s3-region to other.");
            assertThat(s3.calls).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS_PROFILE=general              | Cannot connect to http://127.0.0.1:1 for
            HTTP_PROXY=me:secret@localhost:1 | Cannot connect to the proxy http://localhost:1 on the way to http://127.0.0.1:1 for
            AWS_PROFILE=typo                 | the AWS profile 'typo' does not exist
            AWS_PROFILE=lost                 | the AWS profile 'lost' names a section of services that does not exist
            """)
    void aFailureSaysWhereTheRequestWent(String assignment, String words) {
        assertThatThrownBy(() -> list(settings, "AWS_ENDPOINT_URL=http://127.0.0.1:1 " + assignment))
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @CsvSource({"typo, does not exist", "general, add keys to", "process, credential_process", "circle, may assume"})
    void missingCredentialsNameTheProfile(String profile, String remedy) {
        assertThatThrownBy(
                        () -> list(S3Settings.builder(), "AWS_ENDPOINT_URL=http://127.0.0.1:1 AWS_PROFILE=" + profile))
                .hasMessageContainingAll("no credentials", "'" + profile + "'", remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "localhost", "localhost:1", "http://me:secret@localhost:1", "http://me:sec^ret@localhost:1"})
    void aMalformedEndpointIsRefusedAndNotQuoted(String url) {
        assertThatThrownBy(() -> connect(settings, "AWS_ENDPOINT_URL=" + url).close())
                .hasMessageContaining("AWS_ENDPOINT_URL or the AWS profile 'default' is empty or malformed")
                .hasMessageNotContaining("localhost")
                .hasNoCause();
    }
}
