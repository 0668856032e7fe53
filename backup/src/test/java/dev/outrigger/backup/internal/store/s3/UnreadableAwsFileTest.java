package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An AWS file that the SDK cannot read stops only what needs it. Without an endpoint, the tests only create a client, which sends nothing. */
class UnreadableAwsFileTest {

    private static final String FLAW = "line 3 of the AWS file in AWS_CONFIG_FILE is neither [name] nor name = value";

    @TempDir
    Path home;

    private FakeS3 s3;
    private AwsSettings aws;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        aws = new AwsSettings(home, s3, "http");
        aws.ownsProcess = true;
        aws.profile("output = json; aws_secret_access_key: hidden");
    }

    @AfterEach
    void stop() {
        aws.close();
        s3.close();
    }

    private void keysInVariables() {
        aws.set("AWS_ACCESS_KEY_ID", "known");
        aws.set("AWS_SECRET_ACCESS_KEY", "s");
    }

    @Test
    void variablesNeedNoFile() throws IOException {
        keysInVariables();

        assertThat(aws.open().list("", "", 1)).isEmpty();
    }

    @Test
    void aNodeCannotKeepTheSdkFromTheFileAndSaysHowTheOperatorCan() throws IOException {
        aws.ownsProcess = false;
        keysInVariables();
        assertThatThrownBy(aws::open)
                .hasMessageContainingAll(FLAW, "an empty one in AWS_CONFIG_FILE")
                .hasMessageNotContainingAny("hidden", home.toString());

        aws.set("AWS_CONFIG_FILE", Files.createFile(home.resolve("empty")));

        assertThat(aws.open().list("", "", 1)).isEmpty();
    }

    @Test
    void theSettingsOfTheHostNeedNoFile() throws IOException {
        assertThat(aws.open(s3.settings()).list("", "", 1)).isEmpty();
    }

    @Test
    void theOtherFileCanNameTheEndpoint() throws IOException {
        keysInVariables();
        aws.unset("AWS_ENDPOINT_URL");
        aws.profile("endpoint_url = " + s3.endpoint());
        aws.set("AWS_SHARED_CREDENTIALS_FILE", Files.writeString(home.resolve("credentials"), "key: value"));

        assertThat(aws.open()).isNotNull();
        assertThat(AwsProfile.load().endpoint("s3")).contains(s3.endpoint().toString());
    }

    @Test
    void noClientIsCreatedIfOnlyTheFileCouldNameTheEndpoint() {
        keysInVariables();
        aws.unset("AWS_ENDPOINT_URL");

        assertThatThrownBy(aws::open)
                .isInstanceOf(MalformedAwsSettingsException.class)
                .hasMessageContainingAll("the endpoint of the store", FLAW, "s3-endpoint")
                .hasMessageNotContainingAny("hidden", home.toString())
                .hasNoCause();
    }

    @Test
    void aProfileThatCannotBeReadIsNotSkipped() {
        assertThatThrownBy(aws::open).hasMessageContainingAll("could name the credentials", FLAW);
    }

    @Test
    void aWebIdentityNeedsTheFileOnlyForTheEndpointOfSts() throws IOException {
        aws.webIdentity();
        aws.unset("AWS_ENDPOINT_URL");
        S3Settings.Builder settings = S3Settings.builder().endpoint(s3.endpoint());
        assertThatThrownBy(() -> aws.open(settings)).hasMessageContainingAll(FLAW, "AWS_ENDPOINT_URL_STS");

        aws.set("AWS_ENDPOINT_URL_STS", s3.endpoint());

        assertThat(aws.open(settings).list("", "", 1)).isEmpty();
    }

    @Test
    void aFailureNamesTheFileSinceItMayHaveTheRegion() {
        keysInVariables();
        s3.region = "garage";

        assertThatThrownBy(aws::list).hasMessageContainingAll("the region is wrong", FLAW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[default", "key = value", "  continued", "[services a"})
    void eachKindOfFlawHasItsLine(String line) throws IOException {
        aws.profile("");
        aws.set("AWS_SHARED_CREDENTIALS_FILE", Files.writeString(home.resolve("credentials"), "# Ours\n" + line));

        assertThatThrownBy(aws::open).hasMessageContaining("line 2 of the AWS file in AWS_SHARED_CREDENTIALS_FILE");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aFileBehindADirectoryThatCannotBeEnteredIsNotTakenForAMissingOne() throws IOException {
        Path loop = Files.createSymbolicLink(home.resolve("loop"), home.resolve("loop"));
        aws.set("AWS_CONFIG_FILE", loop.resolve("config"));

        assertThatThrownBy(aws::open).hasMessageContaining("the AWS file in AWS_CONFIG_FILE cannot be read");
    }

    @Test
    @NeedsUnix("file modes")
    void aFileWithoutPermissionIsNotTakenForAMissingOne() throws IOException {
        aws.profile("");
        Path config = Files.setPosixFilePermissions(home.resolve("config"), Set.of());
        assumeFalse(Files.isReadable(config), "root reads every file");

        assertThatThrownBy(aws::open).hasMessageContaining("cannot be read, since permission is denied");
    }
}
