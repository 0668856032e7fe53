package dev.outrigger.backup;

import dev.outrigger.backup.internal.encryption.HostIdentities;
import dev.outrigger.backup.internal.encryption.KeyFile;
import dev.outrigger.backup.internal.encryption.TimedKeyReader;
import dev.outrigger.backup.internal.encryption.TypedRecipients;
import dev.outrigger.backup.internal.manifest.SigningKey;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where the keys of a {@link BackupsBuilder} come from. No file is read before it is sure that nothing replaces it. Used by one thread. */
final class KeySources {

    Optional<Source<SigningKey>> signingKey = Optional.empty();
    final List<Source<SigningKey>> alsoAccepted = new ArrayList<>();
    boolean unsignedAccepted;
    boolean clearAllowed;
    Optional<Source<TypedRecipients>> recipients = Optional.empty();
    Optional<HostIdentities> identities = Optional.empty();
    private final List<OperatorKeySettings> operator = new ArrayList<>();

    /** A value of the host, or the file that has it. */
    @FunctionalInterface
    interface Source<T> {

        T read() throws IOException;
    }

    static <T> Source<T> given(T value) {
        return () -> value;
    }

    static Source<SigningKey> signingKeyIn(KeyFile file) {
        return () -> SigningKey.in(TimedKeyReader.readOnce(file));
    }

    static Source<TypedRecipients> recipientsIn(KeyFile file) {
        return () -> TypedRecipients.parse(List.of(TimedKeyReader.readOnce(file).text()));
    }

    /** Checks the settings of an operator, and keeps them for {@link #read}. */
    void add(Settings settings) {
        OperatorKeySettings added = new OperatorKeySettings(settings);
        added.replace(new KeySources());
        operator.add(added);
    }

    /** Applies the settings of the operator, and reads all keys but the private ones. */
    BackupKeys read() throws IOException {
        operator.forEach(settings -> settings.replace(this));
        List<SigningKey> accepted = new ArrayList<>();
        for (Source<SigningKey> source : alsoAccepted) {
            accepted.add(source.read());
        }
        return new BackupKeys(
                signingKey.isPresent() ? Optional.of(signingKey.get().read()) : Optional.empty(),
                List.copyOf(accepted),
                unsignedAccepted,
                clearAllowed,
                recipients.orElse(given(TypedRecipients.NONE)).read(),
                identities);
    }
}
