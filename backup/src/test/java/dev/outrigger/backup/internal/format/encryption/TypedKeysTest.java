package dev.outrigger.backup.internal.format.encryption;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedKeysTest {

    @ParameterizedTest
    @ValueSource(strings = {"KEY # online", "KEY\t#online", "\"KEY\"", "'KEY' # online", "\u00a0KEY\u200b\r"})
    void whatSurroundsAKeyDoesNotCount(String line) {
        assertThat(ParsedRecipients.parse(line.replace("KEY", ONLINE.recipient()))
                        .usable())
                .isEqualTo(ONLINE.recipients());
        assertThat(Identities.parse(line.replace("KEY", ONLINE.identity())).recipients())
                .containsExactly(ONLINE.recipient());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AGE-SECRET-KEY-PQ-1QQQQ",
                "AGE-PLUGIN-YUBIKEY-1QQQQ",
                "-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\nAAAA\n-----END OPENSSH PRIVATE KEY-----"
            })
    void anIdentityOfAnotherTypeIsSkipped(String other) {
        assertThat(Identities.parse(other + "\n" + ONLINE.identity()).recipients())
                .containsExactly(ONLINE.recipient());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh-rsa AAAA ops@example",
                "ecdsa-sha2-nistp256 AAAA",
                "age1yubikey1qwt50d05nh5vutpdzmlg5wn80xq5negm4uj9ghv0snvdd3yysf5yw3rhl3t"
            })
    void aRecipientOfAnotherTypeIsSkipped(String other) {
        assertThat(ParsedRecipients.parse(other + "\n" + ONLINE.recipient()).usable())
                .isEqualTo(ONLINE.recipients());
    }

    /** It is far longer than the 90 characters of BIP 173. */
    @Test
    void aPostQuantumRecipientIsSkipped() {
        String key = "age1pq1" + "q".repeat(1946) + "tn9x8d";

        assertThat(ParsedRecipients.parse(key + "\n" + ONLINE.recipient()).usable())
                .isEqualTo(ONLINE.recipients());
    }

    /** With a 1 in place of an l, a key has the form of a plugin's. */
    @Test
    void aMistypedRecipientIsNeverSkipped() {
        String key = OFFLINE.recipient();
        for (int i = "age1".length(); i < key.length(); i++) {
            for (String typed : new String[] {"1", "o", "", key.charAt(i) == 'q' ? "p" : "q"}) {
                String text = ONLINE.recipient() + "\n" + key.substring(0, i) + typed + key.substring(i + 1);
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> ParsedRecipients.parse(List.of(new KeyFileText("file", text))))
                        .withMessageContainingAll("typing error", "line 2");
            }
        }
    }

    @Test
    void aKeyFromPaperIsRefusedWithItsLine() {
        String key = ONLINE.identity();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Identities.parse("# paper\n" + key.substring(0, 30) + "O" + key.substring(31)))
                .withMessageContainingAll("line 2", "character 31")
                .withMessageNotContaining(key.substring(20, 30));
    }
}
