package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.Access;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.json.JsonSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The page that browsers get from {@code GET /}. It shows what the routes of the sidecar answer, and nothing else. It needs no lane, so
 * that it opens while all threads of the sidecar are busy. Immutable.
 */
public final class StatusPage {

    /** The files of the page. The list of routes in {@code GET /} leaves them out. */
    public static final String PATH = "/page/{file}";

    /** All files in this jar. A test compares the list with the directory. */
    static final List<String> FILES = List.of(
            "api.js",
            "chart.js",
            "checks.js",
            "documents.js",
            "dom.js",
            "facts.js",
            "icon.svg",
            "loggers.js",
            "main.js",
            "maintenance.js",
            "members.js",
            "metrics.js",
            "overview.js",
            "poll.js",
            "probes.js",
            "problems.js",
            "question.js",
            "shards.js",
            "style.css",
            "text.js",
            "threads.js",
            "token.js",
            "verdict.js");

    /** Where the jar of backups has its part of the page. A directory that is no package can be read on the module path too. */
    private static final String BACKUP_FILES = "/META-INF/outrigger/page/";

    /** Nothing from elsewhere, and no script or style in the page itself, so that a text from the node can never run as code. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                    + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Map<String, String> MEDIA_TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    /** The beginning of what {@link java.net.HttpURLConnection} sends if the program has not said what it accepts. */
    private static final String JAVA_DEFAULT = "text/html, image/gif, image/jpeg, *";

    private final CompleteResponse document;
    private final Map<String, CompleteResponse> backupFiles = new HashMap<>();

    /**
     * Reads the document and the files of backups, and checks that the other files exist. The first request for a file reads those.
     *
     * @param pathPrefix the prefix of all paths; empty by default
     * @param adminPrefix the path prefix of the admin API, such as {@code /api/v1}
     * @param charts the names of the metrics that the page draws, in addition to its own
     * @param extensionRoutes the routes of extensions; if those of backups are among them, the page has their views
     */
    public StatusPage(String pathPrefix, String adminPrefix, List<String> charts, List<Route> extensionRoutes) {
        for (Route route : extensionRoutes) {
            if (route.method() == Method.GET && route.path().toString().equals(adminPrefix + "/backups")) {
                readBackupFiles(route.handler().getClass());
            }
        }
        String html = new String(read(StatusPage.class, "page/index.html"), UTF_8)
                .replace("{backups}", String.valueOf(!backupFiles.isEmpty()))
                .replace("{files}", filesPath(pathPrefix))
                .replace("{admin}", adminPrefix)
                .replace("{charts}", String.join(" ", charts));
        this.document = response("index.html", html.getBytes(UTF_8));
        for (String file : FILES) {
            if (StatusPage.class.getResource("page/" + file) == null) {
                throw missing("page/" + file);
            }
        }
    }

    /** Reads the files that {@code files.txt} names. Asks a class of that jar, since it may have another class loader. */
    private void readBackupFiles(Class<?> owner) {
        if (owner.getResource(BACKUP_FILES + "files.txt") != null) { // else the route is one of the host
            for (String file : new String(read(owner, BACKUP_FILES + "files.txt"), UTF_8)
                    .lines()
                    .toList()) {
                backupFiles.put(file, response(file, read(owner, BACKUP_FILES + file)));
            }
        }
    }

    /**
     * Returns the path of the files relative to {@code /ops/} as well as to {@code /ops}. It stays relative, since a proxy may add a prefix that the
     * sidecar does not know.
     */
    private static String filesPath(String pathPrefix) {
        long levels = pathPrefix.chars().filter(character -> character == '/').count();
        return levels == 0 ? "page" : "../".repeat((int) levels) + pathPrefix.substring(1) + "/page";
    }

    private static byte[] read(Class<?> owner, String file) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            if (in == null) {
                throw missing(file);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static IllegalStateException missing(String file) {
        return new IllegalStateException("The status page has no file " + file);
    }

    private static CompleteResponse response(String file, byte[] content) {
        String type = MEDIA_TYPES.getOrDefault(file.substring(file.lastIndexOf('.') + 1), "text/plain");
        return Response.of(200, type + "; charset=utf-8", content)
                .withHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .withHeader("Referrer-Policy", "no-referrer");
    }

    /** Returns the route of the files. Everybody may read them: they contain no data of the node. */
    public Route filesRoute() {
        return Route.get(PATH)
                .access(Access.PROBE)
                .lane(Lane.LOOP)
                .summary("The files of the status page")
                .describedBy(StatusPage::operation)
                .handledBy(new LazyHandler(this::readFiles));
    }

    private Handler readFiles() {
        Map<String, CompleteResponse> files = new HashMap<>(backupFiles);
        for (String file : FILES) {
            files.put(file, response(file, read(StatusPage.class, "page/" + file)));
        }
        return request -> file(files, request);
    }

    private static Response file(Map<String, CompleteResponse> files, Request request) {
        CompleteResponse file = files.get(request.pathParameter("file"));
        if (file == null) {
            throw Problem.of(404, "The status page has no such file. Reload the page.")
                    .asException();
        }
        return file;
    }

    /** Returns the HTML document. */
    CompleteResponse document() {
        return document;
    }

    /** Tells whether a client prefers HTML to JSON, as browsers do. Load balancers that send HEAD get what they always got. */
    static boolean isPreferredBy(Request request) {
        String accept = String.join(",", request.headers("Accept"));
        if (request.method() != Method.GET || accept.startsWith(JAVA_DEFAULT)) {
            return false;
        }
        List<QualityValue> ranges = QualityValue.parse(accept);
        AcceptMatch html = AcceptMatch.of(ranges, "text/html");
        return html.isExact()
                && html.weight() > AcceptMatch.of(ranges, Response.JSON).weight();
    }

    private static Operation operation() {
        return Operation.of("documentation")
                .responses(200, "The file.", "text/javascript", JsonSchema.string())
                .responses(200, "The file.", "text/css", JsonSchema.string())
                .responses(200, "The file.", "image/svg+xml", JsonSchema.string())
                .error(404, "The page has no such file.");
    }
}
