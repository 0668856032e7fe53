package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.example.kv.BackupOptions;
import dev.outrigger.example.kv.KeyOptions;
import dev.outrigger.example.kv.SidecarAccess;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {

    @Test
    void whereNothingIsSaidThreeNodesRunHere() throws UsageException {
        Options options = Options.parse();

        assertThat(options)
                .isEqualTo(new Options(
                        "raft-kv",
                        ClusterLayout.DEFAULT,
                        Optional.empty(),
                        false,
                        Path.of("raft-data"),
                        SidecarAccess.OPEN,
                        PeerOptions.DEFAULT,
                        BackupOptions.DEFAULT,
                        Duration.ZERO,
                        Options.DEFAULT.settings()));
        assertThat(options.localNodes()).extracting(MemberAddress::id).containsExactly("n1", "n2", "n3");
    }

    @Test
    void oneNodeOfAClusterThatJoinsItIsRead() throws UsageException {
        Options options = Options.parse(
                "--join",
                "--node",
                "b",
                "--cluster-name=test",
                "--cluster=a=h1:1:2:3, b=h2:1:2:3,",
                "--data=d",
                "--token=secret",
                "--peer-token-file=t",
                "--peer-ca=c",
                "--backup-root=s3://bucket/p",
                "--backup-minutes=60",
                "--backup-incremental=7",
                "--backup-signing-key-file=k",
                "--drain-seconds=16");

        assertThat(options)
                .isEqualTo(new Options(
                        "test",
                        new ClusterLayout(
                                List.of(new MemberAddress("a", "h1", 1, 2, 3), new MemberAddress("b", "h2", 1, 2, 3))),
                        Optional.of("b"),
                        true,
                        Path.of("d"),
                        SidecarAccess.OPEN.withToken("secret"),
                        new PeerOptions(Optional.of(Path.of("t")), Optional.of(Path.of("c"))),
                        new BackupOptions(
                                List.of("s3://bucket/p"),
                                Optional.empty(),
                                Optional.empty(),
                                Duration.ofHours(1),
                                14,
                                OptionalInt.of(7),
                                Duration.ZERO,
                                new KeyOptions(
                                        Optional.of(Path.of("k")),
                                        List.of(),
                                        false,
                                        List.of(),
                                        false,
                                        Optional.empty())),
                        Duration.ofSeconds(16),
                        Options.DEFAULT.settings()));
        assertThat(options.localNodes()).extracting(MemberAddress::id).containsExactly("b");
    }

    @Test
    void theOperatorsSettingsCompleteTheOptions() throws UsageException {
        Settings settings = Settings.of(Map.of(
                "backup-location", "s3://bucket/p", "backup-signing-key-file", "k", "backup-identity-file", "i"));

        Options options = Options.parse(settings, "--backup-recipient=age1x", "--prove-minutes=5");

        assertThat(options.settings()).isSameAs(settings);
        assertThat(options.backups().roots()).containsExactly("s3://bucket/p");
        assertThat(Options.parse(settings, "--backup-root=s3://bucket/q")
                        .backups()
                        .roots())
                .containsExactly("s3://bucket/q");
    }

    @Test
    void backupsNeedATokenIfOtherMachinesReachTheNodes() throws UsageException {
        String cluster = "--cluster=a=127.0.0.1:1:2:3,b=192.0.2.1:1:2:3";

        assertThat(Options.parse(cluster).backupsLackToken()).isFalse();
        assertThat(Options.parse(cluster, "--backup-minutes=60", "--token=secret")
                        .backupsLackToken())
                .isFalse();
        assertThat(Options.parse(cluster, "--backup-minutes=60").backupsLackToken())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--node=n9                     | --node: 'n9' (expected: one of --cluster)",
                "--join                        | --join needs --node, which names the node that joins.",
                "--join=yes                    | --join: 'yes' (expected: no value)",
                "--cluster=a=h:1:2             | --cluster: 'a=h:1:2' (expected: NAME=HOST:RAFT-PORT:RESP-PORT:OPS-PORT,"
                        + " several with commas between)",
                "--cluster=a=h:1:x:3           | --cluster: port 'x' (expected: NAME=HOST:RAFT-PORT:RESP-PORT:OPS-PORT,"
                        + " several with commas between)",
                "--cluster=a=h:1:2:0           | --cluster: opsPort: 0 (expected: 1 to 65535)",
                "--cluster=a=h:1:2:3,a=h:4:5:6 | --cluster: a twice (expected: each name and port once)",
                "--cluster=a=h:1:2:3,b=h:4:2:6 | --cluster: h:2 twice (expected: each name and port once)",
                "--token-file=t                | --peer-token-file: missing (expected: the token that nodes show each other)",
                "--drain-seconds=-1            | --drain-seconds: '-1' (expected: 0 to 3600 whole seconds, such as 30, 30m or PT30M)",
                "--backup-incremental=1        | --backup-incremental: '1' (expected: 2 to 1000)",
                "--port=1                      | --port: unknown option (--help lists them)"
            })
    void whatIsWrongIsNamed(String argument, String message) {
        assertThatThrownBy(() -> Options.parse(argument))
                .isInstanceOf(UsageException.class)
                .hasMessage(message);
    }
}
