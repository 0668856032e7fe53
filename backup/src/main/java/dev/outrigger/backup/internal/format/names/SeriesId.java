package dev.outrigger.backup.internal.format.names;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Names a series: some incremental backups of one writer and rule, which share pieces.
 *
 * @param value 12 random letters and digits
 */
public record SeriesId(String value) {

    private static final int LENGTH = 12;

    /** The form of the id of a series, and of a piece group. */
    static final String RANDOM = "[0-9a-z]{" + LENGTH + "}";

    private static final Pattern PATTERN = Pattern.compile(RANDOM);
    private static final String FIELD = "series";

    /** @throws IllegalArgumentException if the id is malformed */
    public SeriesId {
        if (!isRandomText(value)) {
            throw new IllegalArgumentException("series: malformed (expected: " + RANDOM + ")");
        }
    }

    public static SeriesId create(RandomGenerator random) {
        return new SeriesId(randomText(random));
    }

    static String randomText(RandomGenerator random) {
        StringBuilder text = new StringBuilder();
        while (text.length() < LENGTH) {
            text.append(Character.forDigit(random.nextInt(36), 36));
        }
        return text.toString();
    }

    static boolean isRandomText(String text) {
        return PATTERN.matcher(text).matches();
    }

    /** Reads the field {@code series}, if a document has it. */
    public static Optional<SeriesId> read(JsonObject json) {
        return json.optionalString(FIELD).map(SeriesId::new);
    }

    public void write(JsonWriter json) {
        json.field(FIELD, value);
    }

    @Override
    public String toString() {
        return value;
    }
}
