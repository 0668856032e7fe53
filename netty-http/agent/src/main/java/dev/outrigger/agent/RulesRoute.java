package dev.outrigger.agent;

import dev.outrigger.http.Handler;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.List;

/** Serves {@code GET /rules?mbeans=PATTERN}: what the rules make of some MBeans. The text has values of attributes, which may be secrets. */
final class RulesRoute implements Handler {

    private static final String PARAMETER = "mbeans";

    private final JmxSource rules;
    private final List<String> hostNames = new ArrayList<>(List.of("localhost"));

    private RulesRoute(JmxSource rules, Settings settings) {
        this.rules = rules;
        settings.ifListed(Setting.HOST_NAMES, hostNames::addAll);
    }

    static Route of(JmxSource rules, Settings settings) {
        return Route.get("/rules")
                .summary("What the rules make of the MBeans of a pattern")
                .describedBy(Operation.of("metrics")
                        .requiredQuery(PARAMETER, JsonSchema.string(), "A pattern of MBeans, such as java.lang:*.")
                        .responses(200, "The texts, the rules and the series.", Response.TEXT, JsonSchema.string())
                        .error(400, "The pattern is missing or malformed.")
                        .error(403, "The request has no token, and is not local or has an unknown name in Host."))
                .handledBy(new RulesRoute(rules, settings));
    }

    @Override
    public Response handle(Request request) throws InterruptedException {
        if (request.principal().isEmpty() && !isOwnName(request.header("Host").orElse("localhost"))) {
            throw Problem.of(
                            403,
                            "The rules are not shown under this host name. Use localhost, or add the name to host-names.")
                    .asException();
        }
        if (!request.canSeeExceptions()) {
            throw Problem.of(
                            403,
                            "The rules are shown only to local or authenticated clients, because the text has values and exceptions of MBeans. Send the request on the node itself, or set token-file.")
                    .asException();
        }
        try {
            return Response.text(
                    200, rules.explain(request.query().first(PARAMETER).orElse("")));
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest(
                            "The query parameter mbeans must be a pattern of MBeans, as in /rules?mbeans=java.lang:*")
                    .asException();
        }
    }

    /** A web page can make its own name resolve to loopback (DNS rebinding), and could then read the answer. */
    private boolean isOwnName(String host) {
        String name = host.replaceFirst(":[0-9]*$", "");
        return hostNames.stream().anyMatch(name::equalsIgnoreCase)
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name);
    }
}
