package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFile.RecordName;
import dev.outrigger.backup.store.ObjectName;
import java.util.Optional;

/** The name of a writer's last successful rehearsal: {@code {writer}~proven.json}. */
public record RehearsalName(ObjectName file) implements RecordName {

    private static final String SUFFIX = "~proven.json";

    public RehearsalName(WriterName writer) {
        this(new ObjectName(writer.encoded() + SUFFIX));
    }

    static Optional<RehearsalName> of(ObjectName name) {
        return name.value().endsWith(SUFFIX) ? Optional.of(new RehearsalName(name)) : Optional.empty();
    }
}
