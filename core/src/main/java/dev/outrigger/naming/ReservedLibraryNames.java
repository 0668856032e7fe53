package dev.outrigger.naming;

import java.util.Set;

/**
 * The names that the library had in release 0.2.0. Load balancers, alerts and other members rely on them, and a host that has one of
 * them has never started, so a clash stays an error.
 *
 * <p>Never add a name: some host may have it already.
 */
final class ReservedLibraryNames {

    private static final Set<String> CHECKS = Set.of("backup-state", "cluster-up", "tls-certificate");
    private static final Set<String> GATES = Set.of("restoring");
    private static final Set<String> LINES = Set.of("backup", "jobs");

    private static final Set<String> ROUTES = Set.of(
            "GET /",
            "GET /admin/clients",
            "GET /admin/clients/{id}",
            "POST /admin/jfr",
            "GET /admin/threads",
            "GET /admin/transitions",
            "POST /cluster/down",
            "GET /cluster/leader",
            "POST /cluster/leave",
            "GET /cluster/members",
            "GET /cluster/restart-safety",
            "GET /cluster/shards",
            "GET /cluster/summary",
            "GET /health",
            "GET /health/checks/{name}",
            "GET /health/cluster",
            "GET /health/quick",
            "GET /healthz",
            "GET /livez",
            "GET /livez/{name}",
            "GET /metrics",
            "GET /openapi.yaml",
            "GET /page/{file}",
            "GET /ping",
            "GET /ready",
            "GET /readyz",
            "GET /readyz/{name}",
            "GET /router/registry",
            "GET /startup");

    /** The paths are below the prefix of the admin API. */
    private static final Set<String> ADMIN_ROUTES = Set.of(
            "POST /backup",
            "POST /backup/shards",
            "GET /backups",
            "DELETE /backups",
            "GET /backups/{id}",
            "DELETE /backups/{id}",
            "POST /backups/{id}/prove",
            "DELETE /backups/{id}/restores/{restore}",
            "POST /backups/{id}/verify",
            "PUT /dropped-tables/{table}",
            "DELETE /dropped-tables/{table}",
            "POST /gc",
            "GET /jobs",
            "GET /jobs/{id}",
            "POST /jobs/{id}/cancel",
            "GET /jobs/{id}/events",
            "POST /jobs/{id}/retry",
            "POST /restore",
            "GET /secrets",
            "PUT /secrets/{key}",
            "DELETE /secrets/{key}",
            "GET /status");

    private ReservedLibraryNames() {}

    /** Tells whether a name is fixed. For a route below the prefix of the admin API, ask {@link #hasAdminRoute} too. */
    static boolean has(NameKind kind, String name) {
        return switch (kind) {
            case CHECK -> CHECKS.contains(name);
            case GATE -> GATES.contains(name);
            case ROUTE -> ROUTES.contains(name);
            case LINE -> LINES.contains(name);
        };
    }

    /** Tells whether a route is fixed, given its method and its path below the prefix of the admin API. */
    static boolean hasAdminRoute(String name) {
        return ADMIN_ROUTES.contains(name);
    }
}
