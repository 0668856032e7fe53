package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.DataFileName;
import dev.outrigger.backup.store.MemoryStore;
import dev.outrigger.backup.store.ObjectName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that a process with recipients writes nothing in clear, and that each recipient can read a backup. Used by one thread at a time. */
final class EncryptionChecks {

    private static final int MAX_BYTES = 1 << 20;
    private static final String AGE_HEADER = "age-encryption.org/v1\n";
    private static final Map<KeyPair, RecipientStanzaReader> READERS = readers();

    private final MemoryStore store;
    private final SimulatedKeys.Use use;

    /** The recipients of the process that has created each object. */
    private final Map<ObjectName, List<KeyPair>> writers = new HashMap<>();

    EncryptionChecks(MemoryStore store, SimulatedKeys.Use use) {
        this.store = store;
        this.use = use;
    }

    private static Map<KeyPair, RecipientStanzaReader> readers() {
        Map<KeyPair, RecipientStanzaReader> readers = new EnumMap<>(KeyPair.class);
        try {
            for (KeyPair key : KeyPair.values()) {
                readers.put(key, X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key.identity));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return readers;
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
                    writers.put(new ObjectName(name), keys.recipients());
                    return created;
                });
            }
        };
    }

    /** Checks an object that a process has written. */
    void requireHidden(ObjectName name) throws IOException {
        if (use == SimulatedKeys.Use.NOBODY) {
            return;
        }
        String content = new String(store.read(name, MAX_BYTES).orElseThrow(), ISO_8859_1);
        boolean isData = DataFileName.of(name).isPresent();
        // Where some write in clear, others copy the errors of their tables into tombstones.
        boolean isEncrypted = use == SimulatedKeys.Use.EVERYBODY
                || (isData ? !writers.get(name).isEmpty() : content.contains("\"recipients\""));
        // Compression can hide the marker, so an archive must also have the header.
        boolean isClear = content.contains(SimulatedTables.SECRET)
                || (isData && !(content.startsWith(AGE_HEADER) && name.value().endsWith(".age")));
        if (isEncrypted && isClear) {
            throw new Violation("a file has clear text", name);
        }
        if (content.contains("AGE-SECRET-KEY") || content.contains(SimulatedKeys.SIGNING_KEY)) {
            throw new Violation("a file has a key", name);
        }
    }

    /** Checks that a new backup is for the recipients of the process that has committed it, and for no others. */
    void requireReadable(Manifest backup, ObjectName manifest, Set<ObjectName> damaged) throws IOException {
        List<KeyPair> recipients = writers.get(manifest);
        if (!NodeKeys.recipientsOf(backup).equals(recipients)) {
            throw new Violation("a manifest names other recipients than its writer has", backup.id());
        }
        for (ObjectName file : backup.files().map(BackupFile::name).toList()) {
            if (!writers.get(file).equals(recipients)) {
                throw new Violation("a backup has a file for other recipients", file + " for " + writers.get(file));
            }
            for (KeyPair key : damaged.contains(file) ? List.<KeyPair>of() : recipients) {
                decrypt(file, key);
            }
        }
    }

    /** Uses no code of the product. */
    private void decrypt(ObjectName file, KeyPair key) throws IOException {
        byte[] stored = store.read(file, MAX_BYTES).orElseThrow();
        try (var clear = new StandardDecryptingChannelFactory()
                .newDecryptingChannel(
                        Channels.newChannel(new ByteArrayInputStream(stored)), List.of(READERS.get(key)))) {
            Channels.newInputStream(clear).readAllBytes();
        } catch (GeneralSecurityException | IOException e) {
            throw new Violation("a recipient cannot decrypt a file", file + " with " + key + ": " + e);
        }
    }
}
