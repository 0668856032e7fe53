package dev.outrigger.backup.store;

import dev.outrigger.text.IoCause;

/** The parts of remedies that are true only on a node, each with what the tool says instead. The tool has no log, and only reads. */
public enum NodePhrase {
    OWN_KEYS(" (or the application's own S3 keys)", ""),
    NEEDS_RESTART(" A changed variable needs a restart.", ""),
    AND_RESTART(", and restart.", "."),
    OTHER_SETTINGS(" and the other s3- settings", " and s3-region"),
    KMS_KEY("the key in s3-kms-key, or the bucket's default key,", "the key in which the backup is encrypted"),
    CREATE_OR_CORRECT("Create it, or correct", "Correct"),
    LOG_NAMES_ERROR(IoCause.UNKNOWN.remedy(), "The option --verbose shows that error."),
    LOG_HAS("The log has", "The option --verbose shows");

    private final String onNode;
    private final String inTool;

    NodePhrase(String onNode, String inTool) {
        this.onNode = onNode;
        this.inTool = inTool;
    }

    /** Exchanges the phrases in a message. It takes text, since a remedy often reaches the tool inside another message. */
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
