package dev.outrigger.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Edits the document in which a stopped node remembers its data and its backups. */
record StoredLineage(Path state) {

    Path file() {
        return state.resolve(".lineage.json");
    }

    void replace(String regex, String replacement) throws IOException {
        String before = Files.readString(file());
        String after = before.replaceFirst(regex, replacement);
        if (after.equals(before)) {
            throw new IllegalStateException(regex + " is not in " + before);
        }
        Files.writeString(file(), after);
    }

    /** Makes the data count as old, as after a restore, or an upgrade from a release that knew no new data. */
    void endNewData() throws IOException {
        replace("\"new_data\":\\{.*},\"tool_restores\"", "\"tool_restores\"");
    }
}
