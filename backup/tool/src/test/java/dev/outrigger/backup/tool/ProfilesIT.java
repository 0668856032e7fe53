package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the jar with the profiles of an operator's laptop. The SDK loads their modules by name, so only the jar shows that it has them. */
@Tag("jar")
class ProfilesIT extends ToolTestBase {

    private static final String START_URL = "https://login.test/start";
    private static final String PROFILES = """
            [profile legacy]
            sso_start_url = https://login.test/start
            sso_region = eu-west-1
            sso_account_id = 111122223333
            sso_role_name = operator
            endpoint_url = %1$s
            services = own

            [profile role]
            role_arn = arn:aws:iam::111122223333:role/backups
            source_profile = session
            region = eu-west-3
            endpoint_url = %1$s
            services = own

            [profile session]
            sso_session = company
            sso_account_id = 111122223333
            sso_role_name = operator

            [sso-session company]
            sso_start_url = https://login.test/start
            sso_region = eu-west-1

            [profile console]
            login_session = arn:aws:iam::111122223333:user/operator
            region = eu-west-1
            endpoint_url = %1$s
            services = own

            [profile malformed]
            endpoint_url = localhost

            [services own]
            s3 =
              endpoint_url = %2$s
            """;

    private FakeBucket bucket;
    private FakeLogin login;

    @BeforeEach
    void start() throws Exception {
        backups.small("b1");
        bucket = new FakeBucket(backups.directory);
        login = new FakeLogin();
        Files.createDirectories(home.resolve(".aws/sso/cache"));
        Files.writeString(home.resolve(".aws/config"), PROFILES.formatted(login.endpoint(), bucket.endpoint()));
    }

    @AfterEach
    void stop() {
        bucket.close();
        login.close();
    }

    /** Writes what {@code aws sso login} leaves. */
    private void cache(String session, String token, int lastYear) throws Exception {
        String name =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(session.getBytes(UTF_8)));
        Files.writeString(home.resolve(".aws/sso/cache/" + name + ".json"), """
                {"startUrl": "%s", "region": "eu-west-1", "accessToken": "%s", "expiresAt": "%d-01-01T00:00:00Z",
                 "clientId": "c", "clientSecret": "s", "refreshToken": "r", "registrationExpiresAt": "2100-01-01T00:00:00Z"}
                """.formatted(START_URL, token, lastYear));
    }

    /** The process resolves no name but that of loopback, so a profile that is misread cannot lead it to Amazon. */
    private Run show(String profile) throws Exception {
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
        ProcessBuilder process = Run.java(
                home,
                "-Djdk.net.hosts.file=" + hosts,
                "-jar",
                System.getProperty("tool.jar"),
                "show",
                "s3://backups",
                "b1");
        process.environment().remove("AWS_ENDPOINT_URL");
        process.environment().put("AWS_PROFILE", profile);
        return Run.of(process);
    }

    @Test
    void aProfileWithAStartUrlReadsAtTheEndpointOfItsServices() throws Exception {
        cache(START_URL, "current", 2100);

        show("legacy").succeeded();

        assertThat(bucket.authorizations).isNotEmpty().allMatch(header -> header.contains("=of-sso/"));
    }

    @Test
    void aSessionRenewsItsTokenAndIsTheSourceOfARole() throws Exception {
        cache("company", "expired", 2001);

        show("role").succeeded();

        assertThat(bucket.authorizations)
                .isNotEmpty()
                .allMatch(header -> header.matches(".*=of-role/\\d+/eu-west-3/.*"));
    }

    @Test
    void withoutALoginTheErrorHasTheCommandForIt() throws Exception {
        show("role").failed(ExitCode.STORE, "aws sso login --profile session", "'role'");
    }

    @Test
    void aProfileOfAwsLoginReadsWithTheKeysOfItsSession() throws Exception {
        show("console").failed(ExitCode.STORE, "aws login --profile console");
        byte[] session = "arn:aws:iam::111122223333:user/operator".getBytes(UTF_8);
        String name =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(session));
        Files.writeString(
                Files.createDirectories(home.resolve(".aws/login/cache")).resolve(name + ".json"), """
                {"accessToken": {"accessKeyId": "of-login", "secretAccessKey": "s", "sessionToken": "t",
                                 "accountId": "111122223333", "expiresAt": "2100-01-01T00:00:00Z"},
                 "clientId": "c", "refreshToken": "r", "dpopKey": "unused"}
                """);

        show("console").succeeded();

        assertThat(bucket.authorizations).isNotEmpty().allMatch(header -> header.contains("=of-login/"));
    }

    @Test
    void aMalformedEndpointIsWrongUseAndNamesTheProfile() throws Exception {
        show("malformed").failed(ExitCode.USAGE, "'malformed'");
    }
}
