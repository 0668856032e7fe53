package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.KeepRecordName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes a {@link KeepRecord} in version 2, and reads versions 1 and 2. Equal records have equal bytes. Stateless. */
final class KeepRecordCodec {

    private static final int FORMAT_VERSION = 2;

    private KeepRecordCodec() {}

    static byte[] encode(KeepRecord record) {
        return JsonWriter.object(json -> {
            json.field("format_version", FORMAT_VERSION)
                    .optionalObject("widest", record.widest(), KeepRecordCodec::write)
                    .object(
                            "accepted_sizes",
                            fields -> new TreeMap<>(record.acceptedSizes())
                                    .forEach((table, sequence) -> fields.field(table.value(), sequence.longValue())));
            if (!record.unusedZones().isEmpty()) {
                writeZones(json, record.unusedZones());
            }
        });
    }

    private static void write(JsonWriter json, RetentionRule rule) {
        json.field("last", rule.keepLast()).field("scheduled", rule.scheduled());
        rule.minAge().ifPresent(age -> json.field("for", age.toString()));
        rule.calendar()
                .ifPresent(calendar -> json.object(
                        "calendar",
                        fields -> writeZones(
                                fields.field("daily", calendar.periods().daily())
                                        .field("weekly", calendar.periods().weekly())
                                        .field("monthly", calendar.periods().monthly())
                                        .field("yearly", calendar.periods().yearly()),
                                calendar.zones())));
    }

    private static void writeZones(JsonWriter json, List<ZoneId> zones) {
        json.strings("time_zones", zones.stream().map(ZoneId::getId).sorted().toList());
    }

    /** @param policy of the reading process, which the returned record includes */
    static KeepRecord decode(KeepRecordName name, byte[] content, BackupPolicy policy)
            throws UnreadableKeepRecordException {
        try {
            JsonObject json = JsonReader.object(content, content.length);
            long version = json.longValue("format_version");
            if (version > FORMAT_VERSION) {
                throw new UnreadableKeepRecordException(name, "It needs a later version of Outrigger.");
            }
            if (version == 1) {
                BackupPolicy recorded = ofSettings(json.object("settings"), policy);
                // The schedule may be forgotten too.
                return new KeepRecord(
                        policy,
                        union(policy, RetentionRule.forUnion(recorded)),
                        Map.of(),
                        List.of(recorded.times().zone()));
            }
            return new KeepRecord(
                    policy,
                    union(policy, json.optionalObject("widest").map(rule -> rule(rule, new RuleName(name.rule())))),
                    acceptedSizes(json.object("accepted_sizes")),
                    zones(json));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw new UnreadableKeepRecordException(name, "Its content is malformed.");
        }
    }

    private static Optional<RetentionRule> union(BackupPolicy policy, Optional<RetentionRule> recorded) {
        return RetentionRule.of(policy).flatMap(own -> recorded.map(own::union));
    }

    private static RetentionRule rule(JsonObject json, RuleName name) {
        return new RetentionRule(
                name,
                json.longValue("last"),
                json.longValue("scheduled"),
                json.optionalString("for").map(Duration::parse),
                json.optionalObject("calendar").map(KeepRecordCodec::calendar),
                Optional.empty());
    }

    private static CalendarRule calendar(JsonObject json) {
        return new CalendarRule(
                new KeptPeriods(
                        Math.toIntExact(json.longValue("daily")),
                        Math.toIntExact(json.longValue("weekly")),
                        Math.toIntExact(json.longValue("monthly")),
                        Math.toIntExact(json.longValue("yearly"))),
                zones(json));
    }

    private static List<ZoneId> zones(JsonObject json) {
        return json.optionalStrings("time_zones").orElse(List.of()).stream()
                .map(ZoneId::of)
                .toList();
    }

    private static Map<TableName, Long> acceptedSizes(JsonObject json) {
        Map<TableName, Long> sequences = new HashMap<>();
        json.names().forEach(table -> sequences.put(new TableName(table), json.longValue(table)));
        return sequences;
    }

    /** Reads version 1. It has only the operator's settings, so the policy stands in for the values of the host's code. */
    private static BackupPolicy ofSettings(JsonObject settings, BackupPolicy policy) {
        if (KeepSetting.among(settings.names()).size() < settings.names().size()) {
            throw new IllegalArgumentException("unknown setting");
        }
        BackupPolicy empty = BackupPolicy.at(policy.location()).rule(policy.rule());
        BackupPolicy recorded = policy.times()
                .backups()
                .map(empty::backupAt)
                .or(() -> policy.backupInterval().map(interval -> empty.backupEvery(interval, Duration.ZERO)))
                .orElse(empty);
        for (KeepSetting setting : KeepSetting.values()) {
            recorded = setting.addTo(
                    recorded, settings.optionalString(setting.key()).orElse(setting.valueIn(policy)));
        }
        return recorded;
    }
}
