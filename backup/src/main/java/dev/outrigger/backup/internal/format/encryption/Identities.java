package dev.outrigger.backup.internal.format.encryption;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The private keys with which files are decrypted. Immutable. Neither {@link #toString} nor an exception shows a key. */
public final class Identities {

    public static final Identities NONE = new Identities(Map.of(), List.of(), Optional.empty());

    private final Map<String, String> byRecipient;
    private final List<String> notes;
    private final Optional<String> fault;

    Identities(Map<String, String> byRecipient, List<String> notes, Optional<String> fault) {
        this.byRecipient = Map.copyOf(byRecipient);
        this.notes = List.copyOf(notes);
        this.fault = fault;
    }

    /**
     * Parses the text of a key file, or of several.
     *
     * @throws IllegalArgumentException if it has no X25519 key, or a line that is neither a key nor a comment
     */
    public static Identities parse(String text) {
        return parse(List.of(new KeyFileText("the private key", text)));
    }

    /**
     * Parses key files, and skips keys of other types.
     *
     * @throws dev.outrigger.file.UnusableFileException if a file is empty or has a line that is no key, or all keys are skipped
     */
    public static Identities parse(List<KeyFileText> texts) {
        return IdentityParser.parse(texts);
    }

    static Identities absent(String reason) {
        return new Identities(Map.of(), List.of(reason), Optional.empty());
    }

    static Identities unusable(String fault) {
        return new Identities(Map.of(), List.of(), Optional.of(fault));
    }

    /** Returns messages that say which keys were skipped, or why there is no key. */
    public List<String> notes() {
        return notes;
    }

    /** Returns a message with the file and the cause, if keys exist but cannot be used. */
    public Optional<String> fault() {
        return fault;
    }

    /** Returns the public keys of these private ones, sorted. */
    public List<String> recipients() {
        return byRecipient.keySet().stream().sorted().toList();
    }

    /** Tells whether files of some recipients can be read. That is true for files that are not encrypted. */
    public boolean canRead(Recipients recipients) {
        return !recipients.encrypt() || keyOf(recipients).isPresent();
    }

    private Optional<String> keyOf(Recipients recipients) {
        return recipients.keys().stream()
                .flatMap(key -> Stream.ofNullable(byRecipient.get(key)))
                .findFirst();
    }

    /**
     * Returns the content of a file that these keys {@linkplain #canRead can read}. Nothing is read yet. A damaged file fails later, with an
     * {@link java.io.IOException} or a {@link RuntimeException}.
     *
     * @param stored is not closed with the result if it is encrypted
     */
    public InputStream decrypting(InputStream stored, Recipients recipients) {
        return recipients.encrypt()
                ? AgeStreams.decrypting(stored, keyOf(recipients).orElseThrow())
                : stored;
    }

    @Override
    public String toString() {
        return "Identities" + recipients();
    }
}
