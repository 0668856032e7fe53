package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.InvalidValueException;

/**
 * Names a writer of backups: a node, or a cluster whose members share the name. Retention rules delete only backups of their own writer.
 *
 * @param value the name, which is at most 96 bytes long in its {@linkplain #encoded() encoded} form
 */
public record WriterName(String value) {

    /** @throws IllegalArgumentException if the name is empty or too long */
    public WriterName {
        try {
            new TableName(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidValueException(
                    "writer: '" + value + "'",
                    "1 to 96 characters; each byte other than a letter, a digit, '.', '_' or '-' counts as three",
                    e);
        }
    }

    /** Returns the name for use in file names, encoded like the name of a table. It contains no {@code ~}. */
    public String encoded() {
        return new TableName(value).encoded();
    }

    @Override
    public String toString() {
        return value;
    }
}
