package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The fields that the bodies of all backup requests share.
 *
 * @param tables by name, in the requested order; empty for all tables
 * @param rule that may delete the backup; empty if only an operator may
 */
public record BackupRequestBody(BackupId id, Location location, List<TableName> tables, Optional<RuleName> rule) {

    static final int MAX_TABLES = 10_000;

    public BackupRequestBody {
        tables = List.copyOf(tables);
        if (tables.size() > MAX_TABLES) {
            throw new IllegalArgumentException("table_names: " + tables.size() + " (expected: <= " + MAX_TABLES + ")");
        }
    }

    /** @param newId gives the id if the request has none */
    static BackupRequestBody of(
            Request request, Operation operation, RequestDefaults defaults, Supplier<BackupId> newId)
            throws RejectedRequestException {
        JsonObject body = object(request);
        return new BackupRequestBody(
                RequestDefaults.field(request, operation, "backup_id")
                        .map(BackupId::ofClient)
                        .orElseGet(newId),
                defaults.locationInBody(request, operation),
                tables(body),
                body.optionalString("rule").map(RuleName::new));
    }

    /** Returns the body as a JSON object. Its media type is already checked. */
    public static JsonObject object(Request request) {
        return JsonBody.read(request, body -> body);
    }

    static List<TableName> tables(JsonObject body) {
        return body.optionalStrings("table_names").orElse(List.of()).stream()
                .map(TableName::new)
                .distinct()
                .toList();
    }
}
