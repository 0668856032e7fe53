package dev.outrigger.backup.internal.format.encryption;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeStreamsTest {

    private static final int CHUNK = 64 << 10;
    private static final Recipients BOTH =
            ParsedRecipients.parse(ONLINE.recipient(), OFFLINE.recipient()).usable();

    /** The reader looks one byte ahead, in a buffer that first holds the header too. */
    @Test
    void contentOfEachLengthNearTheEndOfABufferComesBack() throws IOException {
        Recipients one = ONLINE.recipients();
        Identities key = ONLINE.identities();
        int header = one.encrypted(new byte[0]).length - 16;
        for (int edge : List.of(3, CHUNK - header, CHUNK, 2 * CHUNK - header, 2 * CHUNK)) {
            for (int length = edge - 3; length <= edge + 3; length++) {
                byte[] content = noise(length);
                assertThat(decrypt(key, one.encrypted(content), one))
                        .as("%d bytes", length)
                        .isEqualTo(content);
            }
        }
    }

    @Test
    void eachRecipientAloneCanRead() throws IOException {
        byte[] stored = BOTH.encrypted(noise(100));

        assertThat(decrypt(ONLINE.identities(), stored, BOTH)).isEqualTo(noise(100));
        assertThat(decrypt(Identities.parse(OTHER.identity() + "\n" + OFFLINE.identity()), stored, BOTH))
                .isEqualTo(noise(100));
        assertThat(OTHER.identities().canRead(BOTH)).isFalse();
        assertThat(Identities.NONE.canRead(Recipients.NONE)).isTrue();
    }

    /** More than 256 chunks, so that their counter carries. */
    @Test
    @Tag("slow")
    void theProgramAgeReadsAndWritesTheSameFormat(@TempDir Path directory) throws IOException {
        byte[] content = noise(300 * CHUNK);
        Path key = Files.writeString(directory.resolve("key"), OFFLINE.file().reveal());
        Path ours = Files.write(directory.resolve("ours"), BOTH.encrypted(content));
        Path clear = directory.resolve("clear");
        Path theirs = directory.resolve("theirs");

        age("-d", "-i", key, "-o", clear, ours);
        age("-r", ONLINE.recipient(), "-o", theirs, clear);

        assertThat(Files.readAllBytes(clear)).isEqualTo(content);
        assertThat(decrypt(ONLINE.identities(), Files.readAllBytes(theirs), BOTH))
                .isEqualTo(content);
    }

    @Test
    void recipientsMayBeTypedInSeveralWays() {
        String a = ONLINE.recipient();
        String b = OFFLINE.recipient();

        assertThat(List.of(
                        ParsedRecipients.parse(b, a, a).usable(),
                        ParsedRecipients.parse(a + ", " + b).usable(),
                        ParsedRecipients.parse("Public key: " + a + "\n", " " + b.toUpperCase(Locale.ROOT))
                                .usable(),
                        ParsedRecipients.parse("\uFEFF# online\r\n" + a + "\r\n\r\n# offline\r\n" + b + "\r\n")
                                .usable()))
                .containsOnly(BOTH);
    }

    @Test
    void whatIsNoRecipientIsDescribedAndNotRepeated() {
        Map.of(
                        ONLINE.identity(),
                        "a private key",
                        ONLINE.file().reveal(),
                        "a private key",
                        ONLINE.identity().substring(16),
                        "a text of 58 characters",
                        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 ops@example",
                        "an SSH key",
                        "age1yubikey1qwt50d05nh5vutpdzmlg5wn80xq5negm4uj9ghv0snvdd3yysf5yw3rhl3t",
                        "a key of a plugin",
                        " ",
                        "no key")
                .forEach((text, found) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> ParsedRecipients.parse(OFFLINE.recipient(), text)
                                .usable())
                        .withMessageMatching("Cannot use a recipient: (line \\d|it) has " + Pattern.quote(found) + ".*")
                        .withMessageNotContaining(
                                ONLINE.identity().substring(20, 30).toLowerCase(Locale.ROOT)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ParsedRecipients.parse().usable());
    }

    @Test
    void aKeyFileMayHaveCommentsAndLineEndsOfWindows() {
        String text = "\uFEFF" + ONLINE.file().reveal().replace("\n", "\r\n") + " "
                + OFFLINE.identity().toLowerCase(Locale.ROOT);

        assertThat(Identities.parse(text).recipients()).isEqualTo(BOTH.keys());
        assertThat(Identities.parse(text).toString()).doesNotContain("SECRET");
    }

    @Test
    void whatIsNoIdentityIsDescribedAndNotRepeated() {
        String key = ONLINE.identity();
        Map.of(
                        key.substring(0, 73) + (key.endsWith("Q") ? "P" : "Q"),
                        "a key with a typing error",
                        key.substring(0, 70),
                        "a key with a typing error (it has 70 characters in place of 74)",
                        ONLINE.recipient(),
                        "a public key",
                        "-----BEGIN AGE ENCRYPTED FILE-----",
                        "the header of a file that is itself encrypted",
                        "-----BEGIN OPENSSH PRIVATE KEY-----",
                        "a key of SSH",
                        "# only a comment",
                        "no key")
                .forEach((text, found) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> Identities.parse(text))
                        .withMessageMatching(
                                "Cannot use the private key: (line 1|it) has " + Pattern.quote(found) + ".*")
                        .withMessageNotContaining(key.substring(20, 30))
                        .withNoCause());
    }

    private static byte[] decrypt(Identities keys, byte[] stored, Recipients recipients) throws IOException {
        return keys.decrypting(new ByteArrayInputStream(stored), recipients).readAllBytes();
    }

    private static void age(Object... arguments) {
        List<String> command = new ArrayList<>(List.of(Programs.path("age")));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        Running.Outcome outcome = Running.toEnd(command, "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }
}
