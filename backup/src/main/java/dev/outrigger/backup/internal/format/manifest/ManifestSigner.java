package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.format.manifest.BadManifestException.Kind;
import dev.outrigger.backup.internal.format.names.SeriesId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;

/**
 * Signs manifests, and verifies their signatures.
 *
 * <p>The signature is the last member of the document, <code>,"signature":"…"}</code>. It signs the exact bytes before that comma. The
 * manifest contains the SHA-256 of every file, so the signature protects the whole backup.
 *
 * <p>Only tests extend this class: a simulation reads the same manifests so often that it remembers them.
 */
public class ManifestSigner {

    /** For a host without a key: does not sign, and accepts every manifest. */
    public static final ManifestSigner NONE = new ManifestSigner(Optional.empty(), true);

    private static final Pattern SIGNATURE_MEMBER = Pattern.compile(",\"signature\":\"([0-9a-f]{64})\"\\}");
    private static final int SIGNATURE_MEMBER_BYTES = ",\"signature\":\"\"}".length() + 64;

    private final Optional<SigningKey> key;
    private final List<SigningKey> alsoAccepted;
    private final boolean unsignedAccepted;
    private final String acceptance;

    ManifestSigner(Optional<SigningKey> key, boolean unsignedAccepted) {
        this(key, List.of(), unsignedAccepted);
    }

    private ManifestSigner(Optional<SigningKey> key, List<SigningKey> alsoAccepted, boolean unsignedAccepted) {
        this.key = key;
        this.alsoAccepted = List.copyOf(alsoAccepted);
        this.unsignedAccepted = unsignedAccepted;
        this.acceptance = Stream.concat(key.stream(), alsoAccepted.stream())
                .map(accepted -> HexFormat.of().formatHex(accepted.derive("acceptance")))
                .collect(Collectors.joining(",", unsignedAccepted + ":", ""));
    }

    /** Returns a text that is equal for two signers only if they have the same keys, and so accept the same manifests. It reveals no key. */
    public String acceptance() {
        return acceptance;
    }

    /** Signs with a key, and accepts only manifests that are signed with this key. */
    public static ManifestSigner with(SigningKey key) {
        return new ManifestSigner(Optional.of(key), false);
    }

    /** Returns a signer that also accepts unsigned manifests, but none with a wrong signature. */
    public ManifestSigner acceptingUnsigned() {
        return new ManifestSigner(key, alsoAccepted, true);
    }

    /** Returns a signer that also accepts the signatures of other keys. */
    public ManifestSigner accepting(List<SigningKey> others) {
        return new ManifestSigner(key, others, unsignedAccepted);
    }

    /** Returns a signer that accepts only what this one signs, if this one has a key and accepts more. */
    public Optional<ManifestSigner> strict() {
        return key.filter(any -> unsignedAccepted || !alsoAccepted.isEmpty()).map(ManifestSigner::with);
    }

    /**
     * Returns the function that identifies the pieces of a series by their content. Its key is derived, so that the signing key never hashes
     * data of the host, which could have the form of a manifest.
     */
    public Mac pieceIds(SeriesId series) {
        byte[] name = series.value().getBytes(US_ASCII);
        return SigningKey.mac(key.map(own -> own.derive("piece-id " + series)).orElse(name));
    }

    /** Returns a codec that signs manifests and verifies their signatures. */
    public ManifestCodec codec() {
        return new ManifestCodec(this);
    }

    /** Returns a document with its signature, or unchanged if there is no key. */
    byte[] sign(byte[] document) {
        if (key.isEmpty()) {
            return document;
        }
        int signed = document.length - 1; // all but the closing brace
        byte[] member = (",\"signature\":\"" + key.get().sign(document, signed) + "\"}").getBytes(US_ASCII);
        byte[] result = Arrays.copyOf(document, signed + member.length);
        System.arraycopy(member, 0, result, signed, member.length);
        return result;
    }

    /**
     * Verifies the signature of a document.
     *
     * @param hasSignature whether the document has a member {@code signature}, at any position
     * @param subject how a message names what is signed, such as "backup b1"
     */
    void verify(byte[] document, boolean hasSignature, String subject) throws BadManifestException {
        if (key.isEmpty() || (unsignedAccepted && !hasSignature)) {
            return;
        }
        Optional<String> signature = signature(document);
        if (signature.isEmpty() && !hasSignature) {
            throw new BadManifestException(
                    Kind.UNSIGNED,
                    "This node has a signing key, but " + subject
                            + " is not signed. It is older than the key, or somebody has changed it.");
        }
        // A signature that is not at the very end fits no key, and accepting unsigned backups would not help.
        byte[] found = signature.orElse("").getBytes(US_ASCII);
        if (signature.isEmpty()
                || Stream.concat(key.stream(), alsoAccepted.stream())
                        .noneMatch(accepted ->
                                accepted.verify(document, document.length - SIGNATURE_MEMBER_BYTES, found))) {
            throw new BadManifestException(
                    Kind.WRONG_SIGNATURE,
                    "The signature of " + subject
                            + " does not fit this node's key: it was signed with another key, or changed since.");
        }
    }

    private static Optional<String> signature(byte[] document) {
        int from = Math.max(0, document.length - SIGNATURE_MEMBER_BYTES);
        Matcher member = SIGNATURE_MEMBER.matcher(new String(document, from, document.length - from, US_ASCII));
        return member.matches() ? Optional.of(member.group(1)) : Optional.empty();
    }
}
