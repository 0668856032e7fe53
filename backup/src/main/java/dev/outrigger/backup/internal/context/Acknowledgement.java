package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An operator's request that accepts the findings of some reasons.
 *
 * @param location limits the findings that have a location; empty for all locations
 * @param tables limits the findings that have a table; empty for all tables
 */
public record Acknowledgement(Set<AcknowledgementReason> reasons, Optional<Location> location, Set<TableName> tables) {

    /** The path of the route, below the prefix of the admin API. */
    public static final String PATH = "/acknowledgements";

    public Acknowledgement {
        reasons = Set.copyOf(reasons);
        tables = Set.copyOf(tables);
    }

    public boolean covers(Finding finding) {
        return reasons.contains(finding.reason())
                && finding.location().map(this::concerns).orElse(true)
                && (tables.isEmpty() || finding.table().map(tables::contains).orElse(true));
    }

    /** Tells whether the request can cover findings at a location. */
    public boolean concerns(Location other) {
        return location.map(other::equals).orElse(true);
    }

    /** Returns the request that accepts one finding and no other, for messages. */
    public static String describe(
            AdminApi adminApi, AcknowledgementReason reason, Optional<Location> location, Optional<TableName> table) {
        byte[] body = JsonWriter.object(json -> {
            json.strings("reasons", List.of(reason.label()));
            location.ifPresent(known -> json.field("location", known.toString()));
            table.ifPresent(known -> json.strings("table_names", List.of(known.value())));
        });
        return adminApi.request("POST", PATH) + " with " + new String(body, StandardCharsets.UTF_8);
    }
}
