package dev.outrigger.metrics.internal;

import java.util.Map;

/**
 * A family whose samples are collected already, so its cursor calls no code of the host. The cursor also goes on after a sample that
 * throws, so an invalid series costs only itself.
 */
public interface LibraryFamily extends StoredFamily {

    /** Returns the name as the host wrote it: {@link #name()} has an underscore for each character that is not allowed there. */
    default String originalName() {
        return name();
    }

    /** Adds the names of labels as the host wrote them, by the names that are served instead. */
    default void addOriginalLabelNames(Map<String, String> names) {}

    /** Called when the family is written in a format. */
    default void writtenAs(ExpositionFormat format) {}
}
