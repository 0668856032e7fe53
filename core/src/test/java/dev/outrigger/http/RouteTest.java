package dev.outrigger.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTest {

    private static final Handler HANDLER = request -> Response.empty(204);

    @Test
    void aSuppliedDescriptionIsCreatedWhenItIsReadAndAgainOnlyAfterAFailure() {
        AtomicInteger calls = new AtomicInteger();
        Route route = Route.get("/quotas")
                .describedBy(() -> {
                    if (calls.incrementAndGet() == 1) {
                        throw new IllegalStateException("on purpose");
                    }
                    return Operation.of("quotas");
                })
                .handledBy(request -> Response.empty(204));
        assertThat(calls).hasValue(0);

        assertThatThrownBy(route.operation()::tag).hasMessage("on purpose");
        assertThat(route.operation().tag()).isEqualTo("quotas");
        assertThat(route.operation().responses()).isEmpty();
        assertThat(calls).hasValue(2);
    }

    @Test
    void aGetRouteRequiresThePermissionToReadByDefault() {
        Route route = Route.get("/a").handledBy(HANDLER);
        assertThat(route.access()).isEqualTo(Access.READ);
        assertThat(route.lane()).isEqualTo(Lane.OPS);
        assertThat(Route.get("/a").access(Access.PROBE).handledBy(HANDLER).access())
                .isEqualTo(Access.PROBE);
    }

    @ParameterizedTest
    @EnumSource(names = {"POST", "PUT", "PATCH", "DELETE"})
    void allOtherMethodsRequireThePermissionToWrite(Method method) {
        assertThat(Route.writing(method, "/a").handledBy(HANDLER).access()).isEqualTo(Access.WRITE);
        assertThatThrownBy(() -> Route.writing(method, "/a").access(Access.READ).handledBy(HANDLER))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(
                        () -> Route.writing(method, "/a").access(Access.PROBE).handledBy(HANDLER))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aGetRouteCannotHaveWriteAccess() {
        assertThatThrownBy(() -> Route.get("/a").access(Access.WRITE).handledBy(HANDLER))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"HEAD", "OPTIONS", "UNKNOWN"})
    void aRouteCannotHaveAMethodThatTheServerHandles(Method method) {
        assertThatThrownBy(() -> Route.writing(method, "/a").handledBy(HANDLER))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\r\nX: y", "a\n", "\r", "\u0000", "a\tb", "\u007f", "\u00e4", "\u2028"})
    void aHeaderValueThatIsNotVisibleAsciiIsRejected(String value) {
        assertThatThrownBy(() -> new HeaderField("X-A", value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("header X-A: '[ -~]*' \\(expected: visible ASCII\\)");
        assertThatThrownBy(() -> Response.empty(200).withHeader("X-A", value))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Problem.of(400, "x").withHeader("X-A", value))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "X A", "X:", "X\r\nY", "\u00e4", "X(", "\u0130"})
    void aHeaderNameThatIsNotATokenIsRejected(String name) {
        assertThatThrownBy(() -> new HeaderField(name, "x")).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length", "transfer-encoding", "CONNECTION", "Keep-Alive", "Trailer"})
    void aHeaderThatTheServerSetsIsRejected(String name) {
        assertThatThrownBy(() -> Response.text(200, "hello").withHeader(name, "3"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "header name: '" + name + "' (expected: none that frames the message, the server sets these)");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 100, 199, 600, 1000})
    void aResponseWithAnInvalidStatusIsRejected(int status) {
        assertThatThrownBy(() -> Response.empty(status)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void unknownMethodsShareOneLabel() {
        assertThat(Method.UNKNOWN.label()).isEqualTo("OTHER");
        assertThat(Method.GET.label()).isEqualTo("GET");
    }
}
