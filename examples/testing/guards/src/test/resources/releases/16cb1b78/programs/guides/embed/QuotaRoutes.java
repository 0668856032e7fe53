import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.netty.OpsSidecar;
import java.util.concurrent.ConcurrentMap;

class QuotaRoutes {

    private static final JsonSchema QUOTA = JsonSchema.object().field("bytes", JsonSchema.integer());

    static OpsSidecar start(int port, ConcurrentMap<String, Long> quotas) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .route(Route.get("/quotas/{table}")
                        .summary("The quota of a table")
                        .describedBy(Operation.of("quotas")
                                .responses(200, "The quota.", Response.JSON, QUOTA)
                                .error(404, "The table has no quota."))
                        .handledBy(request -> read(request, quotas)))
                .route(Route.writing(Method.PUT, "/quotas/{table}")
                        .summary("Sets the quota of a table")
                        .describedBy(Operation.of("quotas").requestBody(QUOTA).responses(204, "The quota is set."))
                        .handledBy(request -> {
                            quotas.put(request.pathParameter("table"), JsonBody.read(request, json -> json.longValue("bytes")));
                            return Response.empty(204);
                        }))
                .start();
    }

    static Response read(Request request, ConcurrentMap<String, Long> quotas) {
        Long bytes = quotas.get(request.pathParameter("table"));
        if (bytes == null) {
            throw Problem.notFound("The table has no quota").asException();
        }
        return Response.json(200, JsonWriter.object(json -> json.field("bytes", bytes.longValue())));
    }
}
