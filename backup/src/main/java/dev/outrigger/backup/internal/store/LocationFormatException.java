package dev.outrigger.backup.internal.store;

import dev.outrigger.internal.text.InvalidValueException;

/** Thrown if a text is not a location. */
public final class LocationFormatException extends InvalidValueException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception. {@code problem} must not quote the text of the location. */
    LocationFormatException(String problem) {
        super("location: " + problem, "file:///absolute/path or s3://bucket/prefix");
    }
}
