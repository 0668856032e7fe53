import dev.outrigger.http.EventSink;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.ServerSentEvent;
import java.util.Set;

class CompactionEvents {

    /** {@code clients} must be thread-safe, such as {@code ConcurrentHashMap.newKeySet()}. */
    static Route route(Set<EventSink> clients) {
        return Route.get("/compactions").handledBy(request -> Response.events(sink -> {
            clients.add(sink);
            return () -> clients.remove(sink);
        }));
    }

    static void publish(Set<EventSink> clients, long id, String table) {
        clients.forEach(sink -> sink.send(ServerSentEvent.of(id, "compacted", table)));
    }
}
