package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each source of credentials works, or the error names it and its cause. The store accepts only the access key {@code known}. */
class CredentialSourcesTest {

    private static final String KEYS = """
            {"Version": 1, "AccessKeyId": "known", "SecretAccessKey": "s", "Token": "t", "Expiration": "2100-01-01T00:00:00Z"}""";
    private static final String ROLE = """
            <AssumeRoleResponse><AssumeRoleResult><Credentials>
            <AccessKeyId>known</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
            <Expiration>2100-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleResult></AssumeRoleResponse>""";
    private static final String POD_TOKEN = "secret-of-the-pod";

    private final List<String> machineRequests = new CopyOnWriteArrayList<>();
    private volatile int agentStatus = 200;
    private volatile int machineStatus = 200;
    private volatile String answer = KEYS;

    @TempDir
    Path home;

    private FakeS3 s3;
    private HttpServer metadata;
    private AwsSettings aws;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        s3.fault = call -> Optional.of(Answer.xml(ROLE))
                .filter(any -> "AssumeRole".equals(call.query().get("Action")));
        metadata = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        metadata.createContext("/pod", exchange -> {
            boolean isKnown = POD_TOKEN.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            send(exchange, isKnown ? agentStatus : 401, answer);
        });
        metadata.createContext("/latest", exchange -> {
            String path = exchange.getRequestURI().getPath();
            machineRequests.add(path);
            send(exchange, machineStatus, path.endsWith("/role") ? answer : "role");
        });
        metadata.start();
        aws = new AwsSettings(home, s3, "http");
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = (status == 200 ? text : "{}").getBytes(UTF_8);
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stop() {
        aws.close();
        metadata.stop(0);
        s3.close();
    }

    private String metadataUrl() {
        return "http://127.0.0.1:" + metadata.getAddress().getPort();
    }

    private void machineRole() {
        aws.machineRoleAt(metadata.getAddress().getPort());
    }

    private Path podIdentity() throws IOException {
        Path token = Files.writeString(home.resolve("pod-token"), POD_TOKEN);
        aws.set("AWS_CONTAINER_CREDENTIALS_FULL_URI", metadataUrl() + "/pod");
        aws.set("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", token);
        return token;
    }

    private StoreException failure() {
        return catchThrowableOfType(StoreException.class, aws::list);
    }

    @Test
    void systemPropertiesComeBeforeVariablesAndMayBeSetLater() throws IOException {
        aws.set("AWS_ACCESS_KEY_ID", "other");
        aws.set("AWS_SECRET_ACCESS_KEY", "s");
        ObjectStore store = aws.open();
        assertThatThrownBy(() -> store.list("", "", 1)).hasMessageContaining("does not know the access key");

        aws.properties.putAll(Map.of("aws.accessKeyId", "known", "aws.secretAccessKey", "s"));

        assertThat(store.list("", "", 1)).isEmpty();
    }

    @Test
    void variablesComeBeforeAllOtherSources() throws IOException {
        aws.set("AWS_ACCESS_KEY_ID", "known");
        aws.set("AWS_SECRET_ACCESS_KEY", "s");
        aws.set("AWS_SESSION_TOKEN", "of-variable");
        aws.set("AWS_WEB_IDENTITY_TOKEN_FILE", "without-role");
        aws.set("AWS_PROFILE", "typo");

        aws.list();

        assertThat(s3.calls.get(0).header("x-amz-security-token")).contains("of-variable");
    }

    @Test
    void theMachinesRoleIsUsedIfNoOtherSourceIsSetUp() throws IOException {
        machineRole();
        aws.set("AWS_ACCESS_KEY_ID", "");
        aws.profile("region = us-east-1");

        aws.list();

        assertThat(machineRequests).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"401, the server answered with 401", "404, it has no role"})
    void aFailureOfTheMachinesRoleIsNamed(int status, String cause) {
        machineRole();
        machineStatus = status;

        assertThat(failure())
                .hasMessageContainingAll("The metadata service of the machine has failed: " + cause, "AWS_PROFILE");
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_ACCESS_KEY_ID, Only one of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
        "AWS_SECRET_ACCESS_KEY, Only one of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
        "AWS_PROFILE, the AWS profile 'value' does not exist"
    })
    void aWrongVariableDoesNotLeadToTheMachinesRole(String variable, String words) {
        machineRole();
        aws.set(variable, "value");

        assertThat(failure()).hasMessageContaining(words);
        assertThat(machineRequests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            aws_access_key_id = known                       | the AWS profile 'default' has failed: it is incomplete
            aws_secret_access_key = s                       | the AWS profile 'default' has failed: it is incomplete
            credential_process = exit 1                     | The credential_process of the AWS profile 'default' has failed: it has ended with an error
            sso_session = c; sso_account_id = 1; sso_role_name = r | Add software.amazon.awssdk:sso and ssooidc
            login_session = me                              | Add software.amazon.awssdk:signin
            role_arn = r                                    | role_arn with source_profile
            role_arn = r; source_profile = typo             | the AWS profile 'typo' (the source of 'default') has failed: it does not exist
            role_arn = r; source_profile = default          | has no source that may assume it
            role_arn = r; source_profile = b; [profile b]; role_arn = r; source_profile = default | has no source that may assume it
            role_arn = r; source_profile = b; credential_source = Environment | Set either a source_profile
            role_arn = r; credential_source = Typo          | credential_source to Environment
            role_arn = r; credential_source = EcsContainer  | The container has no endpoint
            role_arn = r; credential_source = Environment   | No access key is set
            role_arn = r; web_identity_token_file = /none/t | The web identity of the AWS profile 'default' has failed: its token file cannot be read
            role_arn = r; source_profile = b; [profile b]; credential_process = exit 1 | 'b' (the source of 'default') has failed
            """)
    void aProfileThatFailsDoesNotLeadToTheMachinesRole(String profile, String words) throws IOException {
        machineRole();
        aws.profile(profile);

        assertThat(failure()).hasMessageStartingWith("There are no credentials").hasMessageContaining(words);
        assertThat(machineRequests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    void anAgentThatFailsIsNamedAndAskedAgainInsteadOfTheMachinesRole(int status) throws IOException {
        machineRole();
        podIdentity();
        agentStatus = status;
        ObjectStore store = aws.open();

        StoreException failure = catchThrowableOfType(StoreException.class, () -> store.list("", "", 1));
        assertThat(failure)
                .hasMessageContaining(
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI has failed: the server answered with " + status)
                .hasMessageNotContaining("AWS_ACCESS_KEY_ID");
        assertThat(failure.isPermanent()).isFalse();

        agentStatus = 200;
        assertThat(store.list("", "", 1)).isEmpty();
        assertThat(machineRequests).isEmpty();
    }

    @Test
    void anAgentThatIsDownOrAMissingTokenIsNamed() throws IOException {
        Path token = podIdentity();
        metadata.stop(0);
        assertThat(failure()).hasMessageContaining("FULL_URI has failed: the connection is refused");

        Files.delete(token);
        assertThat(failure()).hasMessageContaining("its token file cannot be read, since it does not exist");
    }

    @Test
    void aMalformedTokenOfTheContainerIsNotLogged() throws IOException {
        Files.writeString(podIdentity(), POD_TOKEN + "\n");

        assertThat(logOf(failure())).contains("its token is malformed").doesNotContain(POD_TOKEN);
    }

    @Test
    @NeedsUnix("its shell")
    void aProfileRunsItsProcess() throws IOException {
        aws.profile("credential_process = cat " + Files.writeString(home.resolve("keys"), KEYS));

        assertThat(aws.open().list("", "", 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', /s3/", "'role_arn = r; source_profile = b; [profile b]; ', /sts/"})
    void keysThatRotateInTheFilesAreUsed(String role, String service) throws IOException {
        aws.profile(role + "aws_access_key_id = old; aws_secret_access_key = s");
        ObjectStore store = aws.open();
        Throwable unused = catchThrowable(() -> store.list("", "", 1)); // The store refuses that key, but STS does not.
        assertThat(s3.calls.get(0).header("Authorization").orElseThrow()).contains("=old/");
        s3.calls.clear();

        aws.profile(role + "aws_access_key_id = known; aws_secret_access_key = s");

        assertThat(store.list("", "", 1)).isEmpty();
        assertThat(s3.calls.get(0).header("Authorization").orElseThrow()).contains("=known/", service);
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "backups"})
    void aFileThatIsWrittenAfterTheStartIsUsed(String profile) throws IOException {
        Path file = home.resolve("credentials");
        aws.set("AWS_SHARED_CREDENTIALS_FILE", file);
        aws.set("AWS_PROFILE", profile);
        ObjectStore store = aws.open();
        assertThatThrownBy(() -> store.list("", "", 1)).hasMessageContaining("AWS_PROFILE");

        Files.writeString(file, "[" + profile);
        assertThatThrownBy(() -> store.list("", "", 1)).hasMessageContaining("line 1 of the AWS file");

        Files.writeString(file, "[" + profile + "]\naws_access_key_id = known\naws_secret_access_key = s");
        assertThat(store.list("", "", 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "aws_access_k"})
    void aFileThatIsBeingRewrittenDoesNotLeadToTheMachinesRole(String part) throws IOException {
        machineRole();
        aws.profile("aws_access_key_id = known; aws_secret_access_key = s");
        ObjectStore store = aws.open();
        store.list("", "", 1);

        aws.profile(part);

        assertThat(store.list("", "", 1)).isEmpty();
        assertThat(machineRequests).isEmpty();
    }

    @Test
    void aProfileThatFailsCanBeRemovedWithoutARestart() throws IOException {
        machineRole();
        aws.profile("aws_access_key_id = known");
        ObjectStore store = aws.open();
        assertThatThrownBy(() -> store.list("", "", 1)).hasMessageContaining("it is incomplete");

        aws.profile("");

        assertThat(store.list("", "", 1)).isEmpty();
    }

    @ParameterizedTest
    @NeedsUnix("its shell")
    @CsvSource(delimiter = '|', textBlock = """
            hidden                                    | ''            | its output is not JSON
            {"Version": 1, "SecretAccessKey": hidden} | ''            | its output is not JSON
            hidden                                    | >&2 && exit 1 | it has ended with an error
            """)
    void whatAProcessPrintsIsNotLogged(String output, String rest, String words) throws IOException {
        aws.profile("credential_process = cat " + Files.writeString(home.resolve("keys"), output) + " " + rest);

        assertThat(failure()).hasMessageContaining(words).hasMessageNotContaining("log");
        assertThat(logOf(failure())).doesNotContain("hidden");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMalformedAnswerOfAnAgentOrTheMachineIsNotLogged(boolean isPod) throws IOException {
        machineRole();
        if (isPod) {
            podIdentity();
        }
        answer = "{\"SecretAccessKey\": hidden}";

        assertThat(logOf(failure())).contains("its output is not JSON").doesNotContain("hidden");
    }

    @Test
    void aProfileHasAWebIdentity() throws IOException {
        Path token = Files.writeString(home.resolve("token"), FakeS3.WEB_TOKEN);
        aws.profile("role_arn = r; role_session_name = me; web_identity_token_file = " + token);

        aws.list();

        assertThat(s3.calls.get(0).query()).containsEntry("RoleSessionName", "me");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source_profile = b; [profile b]; aws_access_key_id = known; aws_secret_access_key = s",
                "source_profile = default; aws_access_key_id = known; aws_secret_access_key = s",
                "source_profile = b; [profile b]; role_arn = unused; source_profile = b; aws_access_key_id = known; aws_secret_access_key = s",
                "credential_source = EcsContainer",
                "credential_source = Ec2InstanceMetadata"
            })
    void aRoleIsAssumedOnceWithTheKeysOfItsSource(String source) throws IOException {
        if (source.endsWith("Metadata")) {
            machineRole();
        }
        podIdentity();
        aws.profile("role_arn = r; external_id = x; " + source);
        ObjectStore store = aws.open();

        store.list("", "", 1);
        store.list("", "", 1);

        assertThat(s3.calls).hasSize(3);
        assertThat(s3.calls.get(0).query()).containsEntry("RoleArn", "r").containsEntry("ExternalId", "x");
        assertThat(s3.calls.get(0).header("Authorization").orElseThrow()).contains("=known/", "/sts/");
    }

    @Test
    void aRoleThatIsRefusedIsNamedWithTheAnswer() throws IOException {
        podIdentity();
        aws.profile("role_arn = r; credential_source = EcsContainer");
        s3.fault = call -> Optional.of(ofSts(403, "AccessDenied"));

        assertThat(failure())
                .hasMessageContaining(
                        "The role of the AWS profile 'default' has failed: STS answered with 403 AccessDenied")
                .matches(e -> ((StoreException) e).isPermanent());
    }

    @Test
    void aTokenThatStsRefusesOnceFailsNoRequest() throws IOException {
        aws.webIdentity();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        s3.fault = call -> Optional.of(ofSts(400, "InvalidIdentityToken")).filter(any -> isFirst.getAndSet(false));

        assertThat(aws.open().list("", "", 1)).isEmpty();
    }

    @Test
    void aJobWaitsWhileStsRefusesTheToken() throws IOException {
        aws.webIdentity();
        s3.fault = call -> Optional.of(ofSts(400, "InvalidIdentityToken"));

        assertThat(failure().isPermanent()).isFalse();
    }

    @Test
    void aMissingTokenOfAWebIdentityIsNamed() throws IOException {
        aws.webIdentity();
        Files.delete(home.resolve("token"));

        assertThat(failure())
                .hasMessageContainingAll("its token file cannot be read, since it does not exist", "TOKEN_FILE");
    }

    private static String logOf(StoreException failure) {
        StringWriter log = new StringWriter();
        failure.printStackTrace(new PrintWriter(log));
        return log.toString();
    }

    private static Answer ofSts(int status, String code) {
        String body = "<ErrorResponse><Error><Code>" + code + "</Code></Error></ErrorResponse>";
        return new Answer(status, Map.of(), body.getBytes(UTF_8));
    }
}
