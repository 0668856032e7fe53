package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.names.KeepRecordName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RecordFiles;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The values that operators have given to the {@linkplain KeepSetting settings} of one writer and rule, as one generation of the record at
 * the location has them. No generation is ever replaced or removed. Immutable.
 *
 * <p>If the host no longer accepts settings, no start can record {@code none}. The operator then removes all
 * {@linkplain KeepRecordName generations} from the location by hand.
 *
 * @param name has the generation 0 if nothing was ever recorded
 */
record KeepRecord(KeepRecordName name, Map<KeepSetting, String> values) {

    private static final int FORMAT_VERSION = 1;

    /** Reads the newest generation. */
    static KeepRecord read(BackupRepository repository, WriterName writer, RuleName rule)
            throws IOException, UnreadableKeepRecordException {
        RecordFiles records = repository.records();
        List<KeepRecordName> generations = records.list(KeepRecordName.class, KeepRecordName.prefix(writer, rule));
        if (generations.isEmpty()) {
            return new KeepRecord(new KeepRecordName(writer.encoded(), rule.value(), 0), Map.of());
        }
        KeepRecordName name = generations.get(generations.size() - 1);
        byte[] content;
        try {
            content = records.read(name, JsonReader.MAX_BYTES)
                    .orElseThrow(
                            () -> new UnreadableKeepRecordException(name, "The store lists it, but does not have it."));
        } catch (StoreException e) {
            if (!records.isCauseOf(e, name, JsonReader.MAX_BYTES)) {
                throw e;
            }
            throw new UnreadableKeepRecordException(name, e.reason());
        }
        try {
            return decode(
                    name,
                    JsonReader.object(content),
                    BackupPolicy.at(repository.location().toString()));
        } catch (JsonFormatException | IllegalArgumentException e) {
            throw new UnreadableKeepRecordException(name, "Its content is malformed.");
        }
    }

    /** @param empty a policy without settings, whose setters validate the values */
    private static KeepRecord decode(KeepRecordName name, JsonObject json, BackupPolicy empty)
            throws UnreadableKeepRecordException {
        if (json.longValue("format_version") != FORMAT_VERSION) {
            throw new UnreadableKeepRecordException(name, "It needs a later version of Outrigger.");
        }
        JsonObject settings = json.object("settings");
        Map<KeepSetting, String> values = new EnumMap<>(KeepSetting.class);
        for (String key : settings.names()) {
            KeepSetting setting = KeepSetting.named(key).orElseThrow(IllegalArgumentException::new);
            values.put(setting, setting.valueIn(setting.addTo(empty, settings.string(key))));
        }
        return new KeepRecord(name, Collections.unmodifiableMap(values));
    }

    /**
     * Writes the generation that follows this one.
     *
     * @throws dev.outrigger.backup.store.ObjectExistsException if another process has written it first
     */
    void writeNext(BackupRepository repository, Map<KeepSetting, String> next) throws IOException {
        repository
                .records()
                .create(
                        new KeepRecordName(name.writer(), name.rule(), name.generation() + 1),
                        JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                                .object(
                                        "settings",
                                        fields ->
                                                next.forEach((setting, value) -> fields.field(setting.key(), value)))));
    }
}
