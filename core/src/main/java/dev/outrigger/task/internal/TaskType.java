package dev.outrigger.task.internal;

import java.util.regex.Pattern;

/** The name of a task type. Safe as a metric label. */
public record TaskType(String value) {

    static final Pattern ALLOWED = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    public TaskType {
        if (!ALLOWED.matcher(value).matches()) {
            throw new IllegalArgumentException("task type: '" + value + "' (expected: " + ALLOWED + ")");
        }
    }
}
