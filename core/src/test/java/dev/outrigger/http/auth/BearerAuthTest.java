package dev.outrigger.http.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Access;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.ops.FakeRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BearerAuthTest {

    private final BearerAuth auth =
            BearerAuth.of("reader", "read-me", Permission.READ).and("writer", "write-me==", Permission.WRITE);

    private static FakeRequest authorization(String... values) {
        FakeRequest request = FakeRequest.get("/").anonymous();
        for (String value : values) {
            request = request.header("Authorization", value);
        }
        return request;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bearer read-me", "bearer read-me", "BEARER read-me", "Bearer  read-me"})
    void theSchemeIsNotCaseSensitive(String value) {
        assertThat(auth.authenticate(authorization(value))).contains(new Principal("reader", Permission.READ));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Bearer",
                "Bearer ",
                "Bearer read-me ",
                "Bearer READ-ME",
                "Bearer read-m",
                "Bearer read-me1",
                "Bearer read-me,write-me==",
                "Bearerread-me",
                "Basic read-me",
                "read-me",
                ""
            })
    void aCredentialThatIsNotExactlyATokenIsRejected(String value) {
        assertThat(auth.authenticate(authorization(value))).isEmpty();
    }

    @Test
    void twoHeadersAreRejected() {
        assertThat(auth.authenticate(authorization("Bearer read-me", "Bearer read-me")))
                .isEmpty();
        assertThat(auth.authenticate(authorization())).isEmpty();
    }

    @Test
    void severalTokensCanBeValidAtTheSameTime() {
        BearerAuth rotating = BearerAuth.of("ops", "old", Permission.WRITE).and("ops", "new", Permission.WRITE);
        assertThat(rotating.authenticate(authorization("Bearer old"))).isPresent();
        assertThat(rotating.authenticate(authorization("Bearer new"))).isPresent();
    }

    @Test
    void addingATokenDoesNotChangeTheFirstAuthenticator() {
        BearerAuth one = BearerAuth.of("ops", "old", Permission.WRITE);
        assertThat(one.and("ops", "new", Permission.WRITE)).isNotSameAs(one);
        assertThat(one.authenticate(authorization("Bearer new"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "a ", "\u00e4", "a\n", "=", "a=b"})
    void anInvalidTokenIsRejectedAndNotInTheMessage(String token) {
        assertThatThrownBy(() -> BearerAuth.of("ops", token, Permission.READ))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("token 'ops': blank or malformed (expected: letters, digits and ._~+/- only)");
    }

    @Test
    void aTokenHasAName() {
        assertThatThrownBy(() -> BearerAuth.of(" ", "secret", Permission.READ))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void thePermissionToWriteIncludesReading() {
        assertThat(Permission.WRITE.permits(Access.READ)).isTrue();
        assertThat(Permission.WRITE.permits(Access.WRITE)).isTrue();
        assertThat(Permission.READ.permits(Access.PROBE)).isTrue();
        assertThat(Permission.READ.permits(Access.READ)).isTrue();
        assertThat(Permission.READ.permits(Access.WRITE)).isFalse();
    }
}
