package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Access;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Lane;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.ops.FakeRequest;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class HistogramRouteTest {

    private static final String TABLE = """
             num     #instances         #bytes  class name (module)
            -------------------------------------------------------
               1:         24205     5021085208  [B (java.base@25.0.3)
               2:           700         551400  [[Lcom.example.Row;
               3:            12            288  com.example.a name with spaces$1 (app)
               4:             1             16  java.lang.Object (java.base@25.0.3)
            Total         24918     5021636912
            """;

    private final ProfilingPermit permit = new ProfilingPermit();
    private final Route route = HistogramRoute.of(permit);

    @Test
    void theTableHasTheLargestClassesAndTheTotalsOfAll() {
        assertThat(HistogramRoute.text(ClassHistogram.parse(TABLE, 3))).isEqualTo("""
                5021636912 bytes in 24918 live objects of 4 classes. The largest 3:

                        bytes   instances  class
                   5021085208       24205  byte[]
                       551400         700  com.example.Row[][]
                          288          12  com.example.a name with spaces$1
                """);
    }

    @Test
    void theOutputOfAnotherJvmIsNoEmptyHeap() {
        assertRejected(501, () -> ClassHistogram.parse("Unknown diagnostic command", 3));
    }

    @Test
    void itNeedsWritePermissionRunsOnALaneAndSaysThatItPauses() {
        assertThat(route.access()).isEqualTo(Access.WRITE);
        assertThat(route.lane()).isEqualTo(Lane.OPS);
        assertThat(route.summary()).startsWith("Pauses the process");
        assertThat(route.operation().details()).startsWith("Pauses the process");
    }

    @Test
    void curlGetsATableAndAProgramCanAskForJson() throws Exception {
        String table = new String(send(FakeRequest.get("/admin/histogram").header("Accept", "*/*")), UTF_8);
        JsonObject json = JsonReader.object(
                send(FakeRequest.get("/admin/histogram?limit=2").header("Accept", "application/json")));

        assertThat(table).contains("  java.lang.String\n").hasLineCount(3 + HistogramRoute.DEFAULT_CLASSES);
        assertThat(json.objects("classes")).hasSize(2);
        long first = json.objects("classes").get(0).longValue("bytes");
        long second = json.objects("classes").get(1).longValue("bytes");
        assertThat(first).isGreaterThanOrEqualTo(second);
        assertThat(json.longValue("total_bytes")).isGreaterThan(first + second);
    }

    @Test
    void theLimitIsBounded() {
        assertRejected(400, () -> send(FakeRequest.get("/admin/histogram?limit=0")));
        assertRejected(400, () -> send(FakeRequest.get("/admin/histogram?limit=10001")));
    }

    @Test
    void aRefusedRequestLeavesThePermitWithItsHolder() {
        permit.acquire();

        assertRejected(409, () -> send(FakeRequest.get("/admin/histogram")));
        assertRejected(409, permit::acquire);
    }

    private byte[] send(FakeRequest request) throws Exception {
        return ((CompleteResponse) route.handler().handle(request)).body();
    }

    private static void assertRejected(int status, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().status()).isEqualTo(status));
    }
}
