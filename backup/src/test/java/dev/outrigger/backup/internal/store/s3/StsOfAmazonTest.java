package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;

/** A role that STS refuses. The HTTP client is a fake, so no request leaves the process. */
class StsOfAmazonTest {

    private static final String VARIABLE = "AWS_ENDPOINT_URL_STS";
    private static final Optional<URI> OWN_STORE = Optional.of(URI.create("http://127.0.0.1:1"));
    private static final Answer REFUSAL = new Answer(
            403, Map.of(), "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>".getBytes(UTF_8));

    private FakeS3 s3;
    private AwsSettings aws;
    private Path token;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        s3 = new FakeS3();
        aws = new AwsSettings(home, s3, "http");
        aws.unset("AWS_ENDPOINT_URL");
        token = Files.writeString(home.resolve("token"), FakeS3.WEB_TOKEN);
    }

    @AfterEach
    void stop() {
        aws.close();
        s3.close();
    }

    private String failureWithStoreAt(Optional<URI> store) throws IOException {
        S3Settings settings = S3Settings.builder().build();
        AwsProfile profile = AwsProfile.load();
        ClientOverrideConfiguration configuration = ClientOverrideConfiguration.builder()
                .addExecutionInterceptor(
                        new FailedHostInterceptor(settings, store, new Proxies(aws.environment()), profile))
                .build();
        StsRoles.Access sts = new StsRoles.Access(new FakeHttpClient(() -> REFUSAL), Region.US_EAST_1, configuration);
        CredentialSource source = new CredentialChain(aws.environment(), profile, sts).choose(settings);
        try {
            SdkException failure = catchThrowableOfType(SdkException.class, source::resolve);
            return S3Errors.translate(failure, S3Operation.GET_OBJECT, new S3Location("backups", "kv"))
                    .getMessage();
        } finally {
            source.release().run();
        }
    }

    @Test
    void aServiceAccountIsToldOfTheVariableOnlyIfTheStoreIsElsewhereAndStsIsNot() throws IOException {
        aws.webIdentity();

        assertThat(failureWithStoreAt(OWN_STORE)).contains("403 AccessDenied", VARIABLE);
        assertThat(failureWithStoreAt(Optional.empty())).doesNotContain(VARIABLE);
        aws.set(VARIABLE, s3.endpoint());
        assertThat(failureWithStoreAt(OWN_STORE)).doesNotContain(VARIABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soIsTheRoleOfAProfile(boolean hasToken) throws IOException {
        aws.profile("role_arn = r; "
                + (hasToken
                        ? "web_identity_token_file = " + token
                        : "source_profile = default; aws_access_key_id = a; aws_secret_access_key = s"));

        assertThat(failureWithStoreAt(OWN_STORE)).contains("403 AccessDenied", VARIABLE);
    }
}
