package dev.outrigger.agent;

import static dev.outrigger.agent.ExporterServer.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of a password in jmx_exporter's file. The hashes are those of Python's hashlib. */
final class ExporterPasswordTest {

    private static String file(String keys) {
        return "httpServer:\n  authentication:\n    basic: {username: prom, " + keys + "}";
    }

    static ExporterPassword read(String keys) {
        return ExporterPassword.read(
                ExporterServer.document(file(keys)).root().mapping("httpServer").orElseThrow(),
                new VariableExpansion(Map.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "SHA-1, 58ca6dea6fcd62a0a2d9053a2f1fe56c581aa762",
        "SHA-256, 42cc54665a38f04382e5671851884c4aebde0519d0eee8ea95b38b12d80d8d9a",
        "SHA-512, cb884525f641c4391e03bddc32733dc649bc9191a0269b4e14e070c27bd7e0551f2aed1741a0d20164c51495a10a1fd897da1ee43f8fba7b2b83d02f63883f5a",
        "PBKDF2WithHmacSHA1, 1e270d95ee4f103587bc98ac09875d7f565175d635c53d45",
        "PBKDF2WithHmacSHA256, 9df1afa475c3d7e4b8288ccc6bd4f213c58fe6293a6732ff",
        "PBKDF2WithHmacSHA512, a67a179a215509e099af49d01dead377adad78dd76cd70b0"
    })
    void aHashIsReadInAnyCaseAndWithColons(String algorithm, String hash) {
        String withColons = HexFormat.ofDelimiter(":")
                .withUpperCase()
                .formatHex(HexFormat.of().parseHex(hash));
        for (String written : List.of(hash, withColons)) {
            String keys = "algorithm: " + algorithm + ", salt: sél, iterations: 10, keyLength: 128, passwordHash: '"
                    + written + "'";
            assertThat(read(keys).isRight()).accepts("pä55").rejects("pa55", "", hash);
            assertThat(ExporterServer.warnings(file(keys))).isEmpty();
        }
    }

    @Test
    void aShaHashMayLackItsLeadingZeros() {
        String hash = "000234ad5378e166436a58eccfd0e5821598cd7c2552bcd9518cb89be2ffc729";
        for (String written : List.of(hash, hash.substring(3))) {
            assertThat(read("algorithm: SHA-256, salt: s2124, passwordHash: " + written)
                            .isRight())
                    .accepts("pä55");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SHA-256, xyz",
        "SHA-256, 665edc0b04e9526764fc8f51667270bb",
        "PBKDF2WithHmacSHA1, abc",
        "PBKDF2WithHmacSHA1, ':'"
    })
    void aMalformedHashIsAWarningAndAcceptsNothing(String algorithm, String hash) {
        String keys = "algorithm: " + algorithm + ", salt: s, passwordHash: '" + hash + "'";
        assertThat(read(keys).isRight()).rejects("", hash);
        assertThat(ExporterServer.warnings(file(keys)))
                .singleElement()
                .asString()
                .startsWith("a.yml:3: No password will be accepted");
    }

    @Test
    void plaintextIsReadInAnyCase() {
        assertThat(read("algorithm: PLAINTEXT, password: a").isRight())
                .accepts("a")
                .rejects("b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "username: prom, password: '${MISSING}'",
                "username: '${MISSING}', password: a",
                "username: prom, algorithm: SHA-1, salt: s, passwordHash: '${MISSING}'"
            })
    void aVariableThatIsNotSetIsAWarningAndAcceptsNothing(String keys) throws IOException {
        String yaml = "httpServer: {authentication: {basic: {" + keys + "}}}";
        assertThat(ExporterServer.warnings(yaml))
                .singleElement()
                .asString()
                .startsWith("a.yml:1: No password will be accepted. The environment variable MISSING is not set");
        try (ExporterServer server = ExporterServer.start(yaml)) {
            for (String credentials : List.of("prom:${MISSING}", "${MISSING}:a", "prom:", ":a", ":")) {
                assertThat(server.get("/metrics", basic(credentials)).status()).isEqualTo(401);
            }
        }
    }

    @Test
    void userAndPasswordMayComeFromVariables() throws IOException {
        try (ExporterServer server =
                ExporterServer.start(file("password: '${SECRET}'").replace("prom", "'${USER_NAME}'"))) {
            assertThat(server.get("/metrics", basic("prom:${SECRET}")).status()).isEqualTo(401);
            assertThat(server.get("/metrics", basic("prom:from-variable")).status())
                    .isEqualTo(200);
        }
        assertThat(read("password: ' a${B} '").isRight()).accepts(" a${B} ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    password: ' '                           | basic.password' needs a text that is not blank
                    passwordHash: abcd, salt: s             | basic.password' needs
                    password: hunter2, algorithm: MD5       | basic.algorithm' needs plaintext, SHA-1
                    algorithm: SHA-1, passwordHash: hunter2 | basic.salt' needs
                    algorithm: SHA-1, salt: hunter2         | basic.passwordHash' needs
                    algorithm: PBKDF2WithHmacSHA1, salt: s, passwordHash: ab, iterations: 0 | basic.iterations' needs a number > 0
                    """)
    void aFaultHasItsLineAndNoSecret(String keys, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(keys))
                .withMessageStartingWith("a.yml:3: ")
                .withMessageContaining(message)
                .withMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {authentication: {plugin: {class: a.B}}}                                    | set token-file
                    {authentication: {plugin: {class: a.B}, basic: {username: a, password: b}}} | set token-file
                    {authentication: {environment: {username: a}}}                              | basic below it
                    {authentication: }                                                          | basic below it
                    {authentication: basic}                                                     | keys with values
                    {ssl: true}                                                                 | keys with values
                    {ssl: }                                                                     | -Djavax.net.ssl.keyStore
                    {ssl: {keyStore: {type: PKCS11, filename: NONE}}}                           | keytool -importkeystore
                    {ssl: {keyStore: {filename: a.p12, password: '${MISSING}'}}}                | MISSING is not set
                    {ssl: {keyStore: {filename: missing.p12}}}                                  | Check its filename
                    {ssl: {pem: {privateKey: {password: a}}}}                                   | openssl pkey
                    [{ssl: {mutualTLS: true}}]                                                  | keys with values
                    """)
    void aProtectionThatCannotBeGivenIsRefusedWithARemedy(String server, String remedy) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExporterServer.warnings("httpServer: " + server))
                .withMessageStartingWith("a.yml:1: ")
                .withMessageContaining(remedy);
    }
}
