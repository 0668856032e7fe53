package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.Optional;

/** The name of a writer's last successful test restore: {@code {writer}~proven.json}. */
public record TestRestoreRecordName(ObjectName file) implements RecordName {

    private static final String SUFFIX = "~proven.json";

    public TestRestoreRecordName(WriterName writer) {
        this(new ObjectName(writer.encoded() + SUFFIX));
    }

    static Optional<TestRestoreRecordName> of(ObjectName name) {
        return name.value().endsWith(SUFFIX) ? Optional.of(new TestRestoreRecordName(name)) : Optional.empty();
    }
}
