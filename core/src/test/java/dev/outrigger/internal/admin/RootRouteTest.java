package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.probe.ProbeClient;
import dev.outrigger.ops.FakeRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RootRouteTest {

    @Test
    void theRootListsTheRoutes() throws Exception {
        Route ready = Route.get("/ready").summary("Ready?").handledBy(request -> Response.text(200, ""));
        Route leave =
                Route.writing(Method.POST, "/ready").summary("Leave").handledBy(request -> Response.text(200, ""));
        RouteTable table = RouteTable.of("/ops", List.of(ready, leave));

        Route root = RootRoute.of(
                "node0", "1.2", () -> table, Optional.empty(), () -> request -> Response.text(200, "for people"));
        Response answer = root.handler().handle(FakeRequest.get("/"));

        assertThat(ProbeClient.responseText(answer)).isEqualTo("""
                200 {"message":"Outrigger is running","node_id":"node0","version":"1.2",\
                "routes":[{"path":"/ops/ready","methods":["GET","POST"],"summary":"Ready?"}]}""");
        assertThat(ProbeClient.responseText(root.handler().handle(FakeRequest.get("/?verbose"))))
                .isEqualTo("200 for people");
    }
}
