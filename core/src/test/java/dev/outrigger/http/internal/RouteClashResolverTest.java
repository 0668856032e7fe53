package dev.outrigger.http.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.naming.LibraryNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of a cell are separated by commas. */
class RouteClashResolverTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no clash               | /api | GET /api/x                | GET /api/y                       | GET /api/x
            all methods move       | /api | GET /api/x, PUT /api/x    | GET /api/x                       | GET /api/outrigger/x, PUT /api/outrigger/x
            another method         | /api | GET /api/x                | POST /api/x                      | GET /api/outrigger/x
            outside the admin API  | /api | GET /apix                 | GET /apix                        | GET /outrigger/apix
            no admin prefix        | ''   | GET /x, GET /status       | GET /x                           | GET /outrigger/x, GET /status
            another parameter      | /api | GET /x/{id}               | GET /x/{name}                    | GET /outrigger/x/{id}
            ambiguous              | /api | GET /x/{id}               | GET /{any}/y                     | GET /outrigger/x/{id}
            more specific          | /api | DELETE /x/{id}            | DELETE /x/all                    | DELETE /outrigger/x/{id}
            more general           | /api | GET /api/x                | GET /api/{table}                 | GET /api/x
            substitute is taken    | /api | GET /x                    | GET /x, PUT /outrigger/x         | GET /outrigger/outrigger/x
            substitute is ambiguous| /api | GET /x/{id}               | GET /x/y, GET /{a}/{b}/z         | GET /outrigger/outrigger/x/{id}
            new method, fixed path | /api | GET /api/jobs, PUT /api/jobs | PUT /api/jobs                 | GET /api/jobs, PUT /api/outrigger/jobs
            fixed, another method  | /api | GET /ready                | POST /ready                      | GET /ready
            """)
    void theHostKeepsItsPaths(String name, String adminPrefix, String ofLibrary, String ofHost, String expected) {
        assertThat(resolve(adminPrefix, ofLibrary, ofHost)).isEqualTo(expected + ", " + ofHost);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a fixed route            | GET /ready         | GET /ready
            a fixed admin route      | GET /api/jobs/{id} | GET /api/jobs/{name}
            two of the host          | GET /x             | GET /x, GET /x
            two of the library       | GET /x, GET /x     | GET /y
            two that have both moved | GET /x, GET /x     | GET /x
            """)
    void otherClashesAreErrors(String name, String ofLibrary, String ofHost) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> resolve("/api", ofLibrary, ofHost))
                .withMessageStartingWith("route: ");
    }

    private static String resolve(String adminPrefix, String ofLibrary, String ofHost) {
        List<Route> hostRoutes = parse(ofHost);
        List<Route> all = new ArrayList<>(parse(ofLibrary));
        all.addAll(hostRoutes);
        List<Route> resolved = RouteClashResolver.resolve(all, hostRoutes, new LibraryNames(adminPrefix));
        RouteTable.of("", resolved);
        return resolved.stream()
                .map(route -> route.method() + " " + route.path())
                .collect(Collectors.joining(", "));
    }

    private static List<Route> parse(String routes) {
        return Stream.of(routes.split(", ", -1))
                .map(route -> route.split(" ", -1))
                .map(words -> words[0].equals("GET")
                        ? Route.get(words[1])
                        : Route.writing(Method.valueOf(words[0]), words[1]))
                .map(route -> route.handledBy(request -> Response.empty(204)))
                .toList();
    }
}
