package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that a process with recipients writes nothing in clear, and that a backup has only files for its recipients. Used by one thread at a time. */
final class EncryptionChecks {

    private static final int MAX_BYTES = 1 << 20;
    private static final String AGE_HEADER = "age-encryption.org/v1\n";

    private final MemoryStore store;
    private final SimulatedKeys.Use use;

    /** The recipients of the process that has created each object. */
    private final Map<String, List<KeyPair>> writers = new HashMap<>();

    EncryptionChecks(MemoryStore store, SimulatedKeys.Use use) {
        this.store = store;
        this.use = use;
    }

    /** Returns the hook of a process, which records what the process creates. */
    MemoryStore.Hook watching(MemoryStore.Hook process, NodeKeys keys) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(MemoryStore.Operation operation, String name, MemoryStore.Step<T> step)
                    throws IOException {
                if (operation != MemoryStore.Operation.COMMIT && operation != MemoryStore.Operation.PUT_IF_ABSENT) {
                    return process.run(operation, name, step);
                }
                return process.run(operation, name, () -> {
                    T created = step.run();
                    writers.put(name, keys.recipients());
                    return created;
                });
            }
        };
    }

    /** Checks an object that a process has written. */
    void requireHidden(ObjectName name) throws IOException {
        if (use != SimulatedKeys.Use.NOBODY) {
            requireHidden(
                    name.value(),
                    store.read(name, MAX_BYTES).orElseThrow(),
                    DataFileName.of(name).isPresent() && !Piece.isList(name),
                    writers.getOrDefault(name.value(), List.of()));
        }
    }

    /** @param hasRecipients whether the document names any */
    void requireHidden(EmbeddedFile file, ObjectName document, boolean hasRecipients) {
        boolean isEncrypted = hasRecipients
                || use == SimulatedKeys.Use.EVERYBODY
                || file.name().value().endsWith(".age");
        requireHidden(
                document + ": " + file.name(),
                new String(file.stored(), ISO_8859_1),
                file.shard().isEmpty(),
                isEncrypted);
    }

    /**
     * @param isData whether the object must be encrypted if its writer has recipients
     * @param recipients of its writer
     */
    void requireHidden(String name, byte[] stored, boolean isData, List<KeyPair> recipients) {
        String content = new String(stored, ISO_8859_1);
        // Where some write in clear, others copy the errors of their tables into tombstones.
        boolean isEncrypted = use == SimulatedKeys.Use.EVERYBODY
                || (isData || name.endsWith(".pieces") ? !recipients.isEmpty() : content.contains("\"recipients\""));
        requireHidden(name, content, isData, isEncrypted);
    }

    private static void requireHidden(String name, String content, boolean isData, boolean isEncrypted) {
        // Compression can hide the marker, so an archive must also have the header.
        boolean isClear = content.contains(SimulatedTables.SECRET)
                || (isData && !(content.startsWith(AGE_HEADER) && name.endsWith(".age")));
        if (isEncrypted && isClear) {
            throw new Violation("a file has clear text", name);
        }
        if (content.contains("AGE-SECRET-KEY") || content.contains(SimulatedKeys.SIGNING_KEY)) {
            throw new Violation("a file has a key", name);
        }
    }

    /** Checks that a new backup is for the recipients of the process that has committed it, and for no others. */
    void requireRecipients(Manifest backup) {
        List<KeyPair> recipients =
                writers.get(new BackupNames(backup.id()).manifest().value());
        if (!NodeKeys.recipientsOf(backup).equals(recipients)) {
            throw new Violation("a manifest names other recipients than its writer has", backup.id());
        }
        for (BackupFile file : backup.files().toList()) {
            if (!file.isEmbedded()) {
                requireRecipients(file.name().value(), recipients);
            } else if (!Piece.isList(file.name()) && stanzas(file) != recipients.size()) {
                // ContentChecks decrypts the file with each recipient, so their number shows that it has no other.
                throw new Violation("a backup has a file for other recipients", file.name());
            }
        }
    }

    private static long stanzas(BackupFile embedded) {
        return new String(embedded.embedded().orElseThrow(), ISO_8859_1)
                .lines()
                .takeWhile(line -> !line.startsWith("--- "))
                .filter(line -> line.startsWith("-> "))
                .count();
    }

    /** Checks that one file or piece of a backup is encrypted to these recipients, and to no others. */
    void requireRecipients(String file, List<KeyPair> recipients) {
        if (!writers.get(file).equals(recipients)) {
            throw new Violation("a backup has a file for other recipients", file + " for " + writers.get(file));
        }
    }
}
