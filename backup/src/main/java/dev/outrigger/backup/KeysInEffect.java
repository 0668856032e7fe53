package dev.outrigger.backup;

import dev.outrigger.backup.KeySources.InFile;
import dev.outrigger.backup.KeySources.Source;
import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.ReloadingIdentities;
import dev.outrigger.backup.internal.format.encryption.TimedKeyReader;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/** The keys that a node uses. Tells whether a setting names the same keys, even if they are in a different file. Immutable. */
final class KeysInEffect {

    private final KeySources sources;
    private final BackupKeys keys;

    /** @param keys as they were read from the sources */
    KeysInEffect(KeySources sources, BackupKeys keys) {
        this.sources = sources.copy();
        this.keys = keys;
    }

    boolean encrypt() {
        return keys.recipients().encrypt();
    }

    boolean clearAllowed() {
        return keys.clearAllowed();
    }

    /**
     * Tells whether settings would leave the signing keys and the recipients as they are.
     *
     * @throws IllegalArgumentException if a value or the content of a file is not valid
     */
    boolean wouldStayWith(Settings settings) {
        KeySources wanted = sources.copy();
        wanted.apply(settings);
        List<ParsedRecipients> recipients = encrypt() ? List.of(keys.parsedRecipients()) : List.of();
        return wanted.unsignedAccepted == keys.unsignedAccepted()
                && new Used<>(list(sources.signingKey), list(keys.signingKey()), SigningKey::isSameAs)
                        .areIn(list(wanted.signingKey))
                && new Used<>(sources.alsoAccepted, keys.alsoAccepted(), SigningKey::isSameAs)
                        .areIn(wanted.alsoAccepted)
                && new Used<>(
                                list(sources.recipients),
                                recipients,
                                (one, other) -> one.usable().equals(other.usable()))
                        .areIn(list(wanted.recipients));
    }

    private static <T> List<T> list(Optional<T> value) {
        return value.stream().toList();
    }

    /** Returns a test of whether the node has the private keys that a value of {@code backup-identity-file} names now. */
    BooleanSupplier identityTest(String text) {
        KeySources wanted = new KeySources();
        try {
            wanted.apply(Settings.of(Map.of(BackupSettings.name(Setting.BACKUP_IDENTITY_FILE), text)));
        } catch (IllegalArgumentException e) {
            return () -> false;
        }
        Optional<ReloadingIdentities> given = wanted.identities;
        Optional<ReloadingIdentities> used = keys.privateKeys();
        return () -> (given.isPresent() && used.isPresent())
                ? used.get().hasKeysOf(given.get())
                : (given.isEmpty() && used.isEmpty());
    }

    /** The keys of one kind, each at the index of its source. */
    private record Used<T>(List<Source<T>> sources, List<T> values, BiPredicate<T, T> isSame) {

        /** Tells whether other sources have these keys and no others. */
        boolean areIn(List<Source<T>> others) {
            List<T> wanted = new ArrayList<>();
            try {
                for (Source<T> other : others) {
                    wanted.add(valueOf(other));
                }
            } catch (KeyFile.PipeException e) {
                // A pipe gives its key only once. The host may have read it, and have passed the key in code.
                return !values.isEmpty();
            } catch (IOException e) {
                return false;
            }
            return containsAll(values, wanted) && containsAll(wanted, values);
        }

        /** Returns the key of a source. Does not read a file again that the node has already read, since it may be a pipe, or be gone. */
        private T valueOf(Source<T> source) throws IOException {
            if (!(source instanceof InFile<T> stored)) {
                return source.read();
            }
            for (int i = 0; i < sources.size(); i++) {
                if (sources.get(i) instanceof InFile<T> own && own.file().hasPathOf(stored.file())) {
                    return values.get(i);
                }
            }
            return stored.parser().apply(TimedKeyReader.readUnlessPipe(stored.file()));
        }

        private boolean containsAll(List<T> all, List<T> some) {
            return some.stream().allMatch(key -> all.stream().anyMatch(other -> isSame.test(key, other)));
        }
    }
}
