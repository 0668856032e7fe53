package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.CachingSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import java.util.List;

/** Gives keys to the nodes of one history, and changes them. In a history without encryption it makes no choice. Used by one thread at a time. */
final class SimulatedKeys {

    /** A part of each signing key. */
    static final String SIGNING_KEY = "simulated signing key";

    private static final SigningKey OLD = SigningKey.of(("old " + SIGNING_KEY).getBytes(UTF_8));
    private static final SigningKey NEW = SigningKey.of(("new " + SIGNING_KEY).getBytes(UTF_8));

    private static final List<KeyPair> NONE = List.of();
    private static final List<KeyPair> FIRST = List.of(KeyPair.FIRST);
    private static final List<KeyPair> SECOND = List.of(KeyPair.SECOND);
    private static final List<KeyPair> BOTH = List.of(KeyPair.FIRST, KeyPair.SECOND);

    /** Who encrypts in a history. */
    enum Use {
        NOBODY,
        EVERYBODY,
        /** Encryption is switched on and off. */
        SOME
    }

    private final Choices choices;
    private final Use use;

    /** Each accepts the key of the other, as all nodes must before the first one signs with a new key. */
    private final List<ManifestSigner> signers;

    SimulatedKeys(Choices choices, boolean encrypted) {
        this.choices = choices;
        this.use = !encrypted ? Use.NOBODY : choices.oneIn(2) ? Use.SOME : Use.EVERYBODY;
        this.signers = encrypted
                ? List.of(new CachingSigner(OLD, NEW), new CachingSigner(NEW, OLD))
                : List.of(new CachingSigner());
    }

    Use use() {
        return use;
    }

    boolean areUsed() {
        return use != Use.NOBODY;
    }

    /** Returns keys that read every backup. */
    NodeKeys all() {
        return new NodeKeys(NONE, areUsed() ? BOTH : NONE, signers.get(0));
    }

    /** Returns the recipients with which the nodes of a writer begin. */
    List<KeyPair> firstRecipients() {
        return !areUsed() || (use == Use.SOME && choices.oneIn(3)) ? NONE : FIRST;
    }

    /** Returns the keys of a new node. One in three has no private key. */
    NodeKeys ofNewNode(List<KeyPair> recipients) {
        return new NodeKeys(recipients, !areUsed() || choices.oneIn(3) ? NONE : FIRST, signers.get(0));
    }

    /** Changes the keys of some nodes of a writer, in the same way. Processes that run keep their keys. */
    void change(List<SimulatedNode> nodes) {
        NodeKeys first = nodes.get(0).keys;
        switch (choices.next(4)) {
            case 0 -> {
                List<KeyPair> identities = other(first.identities(), List.of(NONE, FIRST, SECOND, BOTH));
                nodes.forEach(node -> node.keys = new NodeKeys(node.keys.recipients(), identities, node.keys.signer()));
            }
            case 1 -> {
                ManifestSigner signer = other(first.signer(), signers);
                nodes.forEach(node -> node.keys = new NodeKeys(node.keys.recipients(), node.keys.identities(), signer));
            }
            default -> {
                List<KeyPair> recipients = other(
                        first.recipients(),
                        use == Use.SOME ? List.of(NONE, NONE, FIRST, FIRST, SECOND) : List.of(FIRST, SECOND, BOTH));
                nodes.forEach(node -> node.keys = new NodeKeys(recipients, node.keys.identities(), node.keys.signer()));
            }
        }
    }

    private <T> T other(T present, List<T> all) {
        return choices.pick(all.stream().filter(each -> !each.equals(present)).toList());
    }
}
