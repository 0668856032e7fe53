package dev.outrigger.backup.tool;

import java.util.Locale;

/** How the tool ends. Damage is not 1, since the JVM ends with 1 if it cannot start. */
enum ExitCode {
    OK(0, "Success."),
    FAILED(1, "The tool itself has failed, for example for lack of memory."),
    USAGE(2, "Wrong use: an argument, an option or the target directory."),
    DAMAGED(3, "The backup is damaged."),
    NOT_FOUND(4, "No such location, backup, table, shard or file."),
    SIGNATURE(5, "The signature does not fit the key, or is missing."),
    STORE(6, "The store has failed, refuses, or has archived what is needed."),
    TARGET(7, "The target directory or the output cannot be written."),
    NEWER_FORMAT(8, "A later version is needed to read the backup."),
    KEY_MISSING(9, "The backup is encrypted, and no identity file has a key for it."),
    NEEDS_ID(10, "The newest backup may be the wrong one to restore. Give an id."),
    /** What a shell reports for a program that SIGPIPE has ended. */
    CLOSED_PIPE(141, "The reader of the output has ended.");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    int number() {
        return number;
    }

    String meaning() {
        return meaning;
    }

    /** Returns the value in JSON. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
