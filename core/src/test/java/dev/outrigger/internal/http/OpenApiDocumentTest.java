package dev.outrigger.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Access;
import dev.outrigger.http.AuthScheme;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OpenApiDocumentTest {

    private static final SecurityRequirements OPEN = new SecurityRequirements(Set.of(), false, route -> false);
    private static final Handler HANDLER = request -> Response.empty(204);
    private static final JsonSchema CART =
            JsonSchema.object().field("id", JsonSchema.integer()).named("Cart");

    private static final Route PING = Route.get("/ping")
            .access(Access.PROBE)
            .summary("Answers pong")
            .describedBy(Operation.of("health").responses(200, "It answers.", Response.TEXT, JsonSchema.string()))
            .handledBy(HANDLER);
    private static final Route CARTS = Route.writing(Method.PUT, "/carts/{id}")
            .describedBy(Operation.of("carts")
                    .details("Twice is as once.")
                    .path("id", JsonSchema.integer())
                    .query("dry", JsonSchema.bool(), "Changes nothing.")
                    .requestBody(CART)
                    .responses(200, "The cart.", Response.JSON, CART)
                    .error(404, "There is none."))
            .handledBy(HANDLER);
    private static final Route HOSTS = Route.get("/hosts/own").handledBy(HANDLER);

    private static String written(SecurityRequirements callers, Route... routes) {
        return written(callers, List.of(), routes);
    }

    private static String written(SecurityRequirements callers, List<Route> ofHost, Route... routes) {
        RouteTable table = RouteTable.of("/ops", List.of(routes));
        return new String(OpenApiDocument.of("Carts", "1.0", table, ofHost, callers), UTF_8);
    }

    private static SecurityRequirements rules(boolean certificateDemanded, AuthScheme... schemes) {
        return new SecurityRequirements(Set.of(schemes), certificateDemanded, route -> route.access() != Access.PROBE);
    }

    private static String security(SecurityRequirements callers, Route route) {
        String document = written(callers, route);
        int start = document.indexOf("      security:\n");
        return document.substring(start, document.indexOf("components:"));
    }

    private static String expected(String file) throws IOException {
        try (InputStream in = OpenApiDocumentTest.class.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), UTF_8);
        }
    }

    @Test
    void theDocumentHasTheOrderOfTheTable() throws Exception {
        assertThat(written(rules(false, AuthScheme.BEARER_TOKEN), PING, CARTS)).isEqualTo(expected("carts.yaml"));
    }

    @Test
    void withoutAuthenticationThereAreNoSecurityRequirements() {
        assertThat(written(OPEN, PING, CARTS)).doesNotContain("security", "401").contains("403");
    }

    @Test
    void aRouteWithoutADescriptionIsIncluded() {
        assertThat(written(OPEN, HOSTS)).contains("""
                  /ops/hosts/own:
                    get:
                      operationId: get_hosts_own
                      tags:
                        - host
                      responses:
                        default:
                          description: "The response of the host."
                """);
    }

    @Test
    void oneOfTheSchemesIsSufficient() {
        assertThat(security(rules(false, AuthScheme.BEARER_TOKEN, AuthScheme.CLIENT_CERTIFICATE), HOSTS))
                .isEqualTo("""
                      security:
                        - bearer:
                            - read
                        - certificate:
                            - read
                """);
    }

    @Test
    void aRequiredCertificateIsNeededInAdditionToTheToken() {
        assertThat(security(rules(true, AuthScheme.BEARER_TOKEN), HOSTS)).isEqualTo("""
                      security:
                        - bearer:
                            - read
                          certificate: []
                """);
        assertThat(security(rules(true, AuthScheme.BEARER_TOKEN), PING)).startsWith("""
                      security:
                        - certificate: []
                        - bearer:
                """);
    }

    @Test
    void operationIdsAreUnique() {
        assertThat(written(
                        OPEN,
                        Route.get("/a-b").handledBy(HANDLER),
                        Route.get("/a/b").handledBy(HANDLER),
                        Route.get("/").handledBy(HANDLER)))
                .contains("operationId: get_a_b\n", "operationId: get_a_b_2\n", "operationId: get_root\n");
    }

    @Test
    void referencedSchemasAreIncluded() {
        JsonSchema outer = JsonSchema.object().field("cart", CART).named("Outer");
        assertThat(written(
                        OPEN,
                        Route.get("/outer")
                                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, outer))
                                .handledBy(HANDLER)))
                .contains("    Cart:\n", "    Outer:\n");
    }

    @Test
    void aDescriptionStandsBesideTheTypeOrTheReferenceOfItsField() {
        JsonSchema order = JsonSchema.object()
                .optional("count", JsonSchema.integer(), "How many.")
                .optional("cart", CART, "The cart.")
                .optional("earlier", CART.nullable(), "Null at first.")
                .named("Order");

        assertThat(written(OPEN, returning(order))).contains("""
                  schemas:
                    Cart:
                      type: object
                      properties:
                        id:
                          type: integer
                          format: int64
                      required:
                        - id
                    Order:
                      type: object
                      properties:
                        count:
                          description: "How many."
                          type: integer
                          format: int64
                        cart:
                          description: "The cart."
                          "$ref": "#/components/schemas/Cart"
                        earlier:
                          description: "Null at first."
                          anyOf:
                            - "$ref": "#/components/schemas/Cart"
                            - type: "null"
                """);
    }

    @Test
    void aDescriptionMayHaveAnyText() {
        JsonSchema order = JsonSchema.object().field("id", JsonSchema.string(), "Note: \"a\" # b\n- c");

        assertThat(written(OPEN, returning(order))).contains(" description: \"Note: \\\"a\\\" # b\\n- c\"\n");
    }

    @Test
    void aDescribedFieldFollowsItsSchemaToANewName() {
        Route library = returning(JsonSchema.object().field("cart", CART, "Ours."));
        JsonSchema ofHost =
                JsonSchema.object().field("cart", JsonSchema.string().named("Cart"), "Theirs.");
        Route host = Route.get("/other")
                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, ofHost))
                .handledBy(HANDLER);

        assertThat(written(OPEN, List.of(host), library, host))
                .containsPattern("Ours\\.\n +\"\\$ref\": \"#/components/schemas/OutriggerCart\"")
                .containsPattern("Theirs\\.\n +\"\\$ref\": \"#/components/schemas/Cart\"");
    }

    private static Route returning(JsonSchema schema) {
        return Route.get("/order")
                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, schema))
                .handledBy(HANDLER);
    }

    @Test
    void theHostKeepsTheNamesOfItsSchemas() {
        JsonSchema outer = JsonSchema.listOf(JsonSchema.string().named("Cart")).named("OutriggerCart");
        Route host = Route.get("/other")
                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, outer))
                .handledBy(HANDLER);

        assertThat(written(OPEN, List.of(host), CARTS, host))
                .contains(
                        "    Cart:\n      type: string\n",
                        "    OutriggerCart:\n      type: array\n",
                        "    OutriggerOutriggerCart:\n      type: object\n");
    }

    @Test
    void aSchemaThatHostAndLibraryShareKeepsItsName() {
        Route host = Route.get("/other")
                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, CART))
                .handledBy(HANDLER);

        assertThat(written(OPEN, List.of(host), CARTS, host)).isEqualTo(written(OPEN, CARTS, host));
    }

    @Test
    void twoSchemasWithTheSameNameAreRejected() {
        JsonSchema other = JsonSchema.string().named("Cart");
        assertThatThrownBy(() -> written(
                        OPEN,
                        CARTS,
                        Route.get("/other")
                                .describedBy(Operation.of("carts").responses(200, "It.", Response.JSON, other))
                                .handledBy(HANDLER)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("schema: Cart (expected: one schema with this name)");
    }
}
