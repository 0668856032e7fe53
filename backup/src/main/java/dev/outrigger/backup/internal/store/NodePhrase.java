package dev.outrigger.backup.internal.store;

import dev.outrigger.internal.text.IoCause;

/**
 * The parts of remedies that are true only on a node, each with what the tool says instead. The tool has no log, only reads a location, and
 * cannot rename a table. {@code S3Reasons} has those of buckets.
 */
public enum NodePhrase {
    LOG_NAMES_ERROR(IoCause.UNKNOWN.remedy(), "The option --verbose shows that error."),
    LOG_HAS("The log has", "The option --verbose shows"),
    START_ELSEWHERE("Start the node in another directory", "Run the tool in another directory"),
    USE_SUBDIRECTORY(
            "Stop the node, move the files of the engine into a new directory within the present one,"
                    + " and start the node with that directory",
            "Give a directory within the present one, both to the tool and to the node"),
    RENAME(
            "Restore the table under another name, with rename in the request",
            "If it is a file or holds backups, move it away. Otherwise get the table's files with the command extract"),
    RENAME_MEANWHILE("; until then, restore the table under another name", ""),
    OR_RENAME(", or use another name", ""),
    USE_PLAIN_NAME(
            "Use a name without a slash, and without a dot at its start", "Get its files with the command extract");

    private final String onNode;
    private final String inTool;

    NodePhrase(String onNode, String inTool) {
        this.onNode = onNode;
        this.inTool = inTool;
    }

    /** Replaces the node's phrases with the tool's. It works on text, since a remedy often reaches the tool inside another message. */
    public static String forTool(String message) {
        String text = message;
        for (NodePhrase phrase : values()) {
            text = text.replace(phrase.onNode, phrase.inTool);
        }
        return text;
    }

    @Override
    public String toString() {
        return onNode;
    }
}
