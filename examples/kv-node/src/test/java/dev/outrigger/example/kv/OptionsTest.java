package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.testing.NeedsUnix;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {

    @Test
    void whatIsNotSaidHasADefault() throws UsageException {
        assertThat(Options.parse())
                .isEqualTo(new Options(
                        new ListenAddresses(
                                new InetSocketAddress("127.0.0.1", 6000),
                                new InetSocketAddress("127.0.0.1", 8080),
                                false),
                        Path.of("kv-data"),
                        SidecarAccess.OPEN,
                        BackupOptions.DEFAULT,
                        Optional.empty(),
                        Duration.ZERO,
                        Options.DEFAULT.settings()));
    }

    private static Options expected() {
        return new Options(
                new ListenAddresses(new InetSocketAddress("127.0.0.1", 1), new InetSocketAddress("0.0.0.0", 2), false),
                Path.of("d"),
                SidecarAccess.OPEN.withToken("secret"),
                new BackupOptions(
                        List.of("file:///backups/a", "s3://bucket/b"),
                        Optional.of(URI.create("http://127.0.0.1:9000")),
                        Optional.of("eu-west-3"),
                        Duration.ofHours(1),
                        7,
                        OptionalInt.of(5),
                        Duration.ofMinutes(90),
                        KeyOptions.NONE),
                Optional.of(Path.of("p")),
                Duration.ofSeconds(16),
                Options.DEFAULT.settings());
    }

    @Test
    @NeedsUnix("absolute paths without a drive")
    void bothSpellingsAreRead() throws UsageException {
        assertThat(Options.parse(
                        "--port",
                        "1",
                        "--ops-port",
                        "2",
                        "--ops-address",
                        "0.0.0.0",
                        "--data",
                        "d",
                        "--token",
                        "secret",
                        "--backup-root",
                        "/backups/a",
                        "--backup-root",
                        "s3://bucket/b",
                        "--s3-endpoint",
                        "http://127.0.0.1:9000",
                        "--s3-region",
                        "eu-west-3",
                        "--backup-minutes",
                        "60",
                        "--backup-keep",
                        "7",
                        "--backup-incremental",
                        "5",
                        "--prove-minutes",
                        "90",
                        "--keystore-password-file",
                        "p",
                        "--drain-seconds",
                        "16"))
                .isEqualTo(expected());
        assertThat(Options.parse(
                        "--port=1",
                        "--ops-port=2",
                        "--ops-address=0.0.0.0",
                        "--data=d",
                        "--token=secret",
                        "--backup-root=file:///backups/a",
                        "--backup-root=s3://bucket/b",
                        "--s3-endpoint=http://127.0.0.1:9000",
                        "--s3-region=eu-west-3",
                        "--backup-minutes=60",
                        "--backup-keep=7",
                        "--backup-incremental=5",
                        "--prove-minutes=90",
                        "--keystore-password-file=p",
                        "--drain-seconds=16"))
                .isEqualTo(expected());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--drain-seconds | 30s | 30",
                "--drain-seconds | PT30S | 30",
                "--drain-seconds | 2m | 120",
                "--backup-minutes | 1d | 1440",
                "--prove-minutes | pt2h | 120",
                "--allow | 127.0.0.1, 10.0.0.0/8, | 127.0.0.1,10.0.0.0/8",
                "--backup-root | FILE:/my%20backups | /my backups",
                "--backup-root | /100%20 | file:///100%2520",
                "--backup-root | S3://bucket/b/ | s3://bucket/b",
            })
    @NeedsUnix("absolute paths without a drive")
    void aValueIsReadAsPeopleWriteIt(String option, String typed, String plain) throws UsageException {
        assertThat(Options.parse(option, typed)).isEqualTo(Options.parse(option, plain));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--backup-keep 0 | --backup-keep: '0' (expected: 1 to 100000)",
                "--backup-incremental 7 | --backup-incremental: without a schedule (expected: --backup-minutes too, since only the backups of its retention rule are incremental)",
                "--backup-minutes 5 --backup-incremental 1 | --backup-incremental: '1' (expected: 2 to 1000)",
                "--backup-minutes 5 --backup-incremental 1001 | --backup-incremental: '1001' (expected: 2 to 1000)",
                "--backup-minutes 5 --backup-incremental true | --backup-incremental: 'true' (expected: 2 to 1000)",
                "--backup-incremental --backup-minutes 5 | --backup-incremental: the value is missing",
                "--backup-recipient age1x | --backup-recipient: without a signing key (expected: --backup-signing-key-file too, since encryption does not prove who wrote a backup)",
                "--backup-accept-signing-key-file k | --backup-accept-signing-key-file: without the current key (expected: --backup-signing-key-file too)",
                "--backup-recipient age1x --backup-signing-key-file k --prove-minutes 5 | --prove-minutes: without a private key (expected: --backup-identity-file too, since a test restore decrypts the backup)",
                "--bogus 1 | --bogus: unknown option (--help lists them)",
                "--bogus | --bogus: unknown option (--help lists them)",
                "stray | 'stray': not an option (--help lists them)",
                "--port | --port: the value is missing",
                "--port= | --port: the value is missing",
                "--port --data d | --port: the value is missing",
                "--port abc | --port: 'abc' (expected: 0 to 65535)",
                "--ops-port 65536 | --ops-port: '65536' (expected: 0 to 65535)",
                "--ops-port -1 | --ops-port: '-1' (expected: 0 to 65535)",
                "--drain-seconds 3601 | --drain-seconds: '3601' (expected: 0 to 3600 whole seconds, such as 30, 30m or PT30M)",
                "--backup-minutes 30s | --backup-minutes: '30s' (expected: 0 to 527040 whole minutes, such as 30, 30m or PT30M)",
                "--backup-minutes 1M | --backup-minutes: '1M' (expected: 0 to 527040 whole minutes, such as 30, 30m or PT30M)",
                "--backup-root gs://b/p | --backup-root: location: its scheme is unknown (expected: file:///absolute/path or s3://bucket/prefix)",
                "--tls-cert c | --tls-cert, --tls-key: only one of them (expected: both or neither)",
                "--tls-client-ca c | --tls-client-ca: without TLS (expected: --tls-cert and --tls-key too)",
                "--allow 10.0.0.0/33 | --allow: range: 10.0.0.0/33 (expected: 0 to 32 bits)",
                "--allow , | --allow: address: '' (expected: four decimal numbers without leading zeros, or an IPv6 address without a zone)",
                "--address 0.0.0.0 | --address: '0.0.0.0' (expected: a loopback address, or --insecure too, since RESP has no password here)",
                "--port 1 --port 2 | --port: given twice",
                "--ops-address no.such.host.invalid | --ops-address: 'no.such.host.invalid' (expected: an address of this machine)"
            })
    void aWrongOptionIsNamed(String arguments, String message) {
        assertThatThrownBy(() -> Options.parse(arguments.split(" ")))
                .isInstanceOf(UsageException.class)
                .hasMessage(message);
    }

    @Test
    void noMessageAndNoTextShowsTheToken() throws UsageException {
        assertThat(Options.parse("--token", "secret").toString())
                .contains("token=set")
                .doesNotContain("secret");
        assertThatThrownBy(() -> Options.parse("--token", "s e c r e t"))
                .hasMessage("--token: not usable (expected: letters, digits and -._~+/ only)");
    }

    @ParameterizedTest
    @CsvSource({
        "--backup-recipient AGE-SECRET-KEY-1QQQQ, --backup-recipient",
        "--backup-recipient=age-secret-key-1qqqq, --backup-recipient",
        "--backup-recipient age1x AGE-SECRET-KEY-1QQQQ, --backup-recipient",
        "--backup-identity-file AGE-SECRET-KEY-1QQQQ, --backup-identity-file",
        "AGE-SECRET-KEY-1QQQQ, an argument"
    })
    void aPrivateKeyIsRefusedAndNotRepeated(String arguments, String option) {
        assertThatThrownBy(() -> Options.parse(arguments.split(" ")))
                .hasMessageStartingWith(option + ": a private key (expected: its public key")
                .message()
                .doesNotContainIgnoringCase("QQQQ");
    }

    @Test
    void helpListsEveryOption() {
        assertThat(Options.HELP)
                .contains(
                        "--port",
                        "--address",
                        "--ops-port",
                        "--ops-address",
                        "--insecure",
                        "--data",
                        "--token",
                        "--token-file",
                        "--tls-cert",
                        "--tls-key",
                        "--tls-client-ca",
                        "--allow",
                        "--keystore-password-file",
                        "--backup-recipient",
                        "--backup-identity-file",
                        "--backup-accept-signing-key-file",
                        "--drain-seconds",
                        "--help");
    }
}
