package dev.outrigger.example.raft;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.BackupOptions;
import dev.outrigger.example.kv.CommandLine;
import dev.outrigger.example.kv.SidecarAccess;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of the nodes.
 *
 * @param clusterName tells clusters with the same addresses apart
 * @param layout the addresses of all nodes
 * @param node the node that runs in this process; empty to run all of them
 * @param join whether this node joins a running cluster instead of founding one
 * @param data the directory that contains a data directory for each node
 * @param access the authentication and TLS settings of the sidecars
 * @param peers how the nodes call each other's sidecars
 * @param backups the allowed locations of backups; by default the directory {@code backups} beside the data of the nodes
 * @param drainDelay how long a node continues to serve requests after it is told to stop
 * @param settings settings of backups that replace the options; of those of the sidecar, only {@code diagnostics} applies
 */
public record Options(
        String clusterName,
        ClusterLayout layout,
        Optional<String> node,
        boolean join,
        Path data,
        SidecarAccess access,
        PeerOptions peers,
        BackupOptions backups,
        Duration drainDelay,
        Settings settings) {

    /** The output of {@code --help}. */
    public static final String HELP = """
            raft-kv: a key-value store on RocksDB, replicated on several nodes with Raft. Each node speaks the Redis protocol
            and carries the Outrigger sidecar

            Without options three nodes run in this process: n1, n2 and n3. They speak RESP on 127.0.0.1:6001 to 6003, and
            their sidecars listen on 127.0.0.1:8081 to 8083.

              --cluster-name NAME   name of the cluster, whose nodes refuse the data of others; stays the same (default: raft-kv)
              --cluster NODES       all nodes: NAME=HOST:RAFT-PORT:RESP-PORT:OPS-PORT, separated by commas
              --node NAME           the only node to run in this process (default: all)
              --join                the node joins the running cluster of the other nodes
              --data DIR            directory that contains a data directory for each node (default: raft-data)
              --token TOKEN         token that the sidecars require for all routes but the probes (default: none)
              --token-file FILE     file with one token, or with lines of "name read|write token"; read again when it changes
              --tls-cert FILE       TLS certificate of the sidecars (PEM); read again when it changes
              --tls-key FILE        private key of the certificate
              --tls-client-ca FILE  authorities whose client certificates grant read access; probes need no certificate
              --allow RANGES        addresses that may call the sidecars, such as 127.0.0.1,10.0.0.0/8 (default: all)
              --peer-token-file FILE  file with the token for calls between the nodes (default: the token of --token)
              --peer-ca FILE        authorities of the other sidecars' certificates (PEM; default: those of the JVM)
              --backup-root ROOT    allowed location of backups, the same on all nodes: a directory or s3://bucket/prefix; may
                                    be given several times (default: the directory backups below --data)
              --backup-minutes N    make a backup of the cluster at the first root every N minutes, or 6h or 1d (default: 0, none)
              --backup-keep N       how many of these backups to keep (default: 14)
              --backup-incremental N
                                    these backups store only what has changed, in series of N, 2 to 1000; keep more
                                    than N; the same on all nodes (default: full backups)
              --prove-minutes N     run a test restore of the newest backup every N minutes (default: 0, never)
              --backup-signing-key-file FILE
                                    key that signs backups, the same on all nodes (default: none)
              --backup-accept-signing-key-file FILE
                                    earlier signing key, whose backups are still restored; may be given several times
              --backup-accept-unsigned
                                    also restore backups from before the first signing key
              --backup-allow-clear  back up unencrypted even if earlier backups are encrypted
              --backup-recipient KEY
                                    public key age1... to which backups are encrypted, the same on all nodes;
                                    may be given several times; needs a signing key (default: no encryption)
              --backup-identity-file FILE
                                    private keys that decrypt backups, as age-keygen writes them; read whenever they are
                                    needed, so the file may be there only for a restore (default: none)
              --s3-endpoint URL     object store other than Amazon S3
              --s3-region REGION    region of the buckets (default: AWS_REGION, or us-east-1)
              --drain-seconds N     how long to serve requests after being told to stop: 30, 30s or PT30S (default: 0)
              --help                print this text

            Variables such as OUTRIGGER_BACKUP_AT replace options of backups: see docs/reference/settings.md.
            OUTRIGGER_DIAGNOSTICS=false turns the diagnostic routes off.
            """;

    /** The defaults. */
    public static final Options DEFAULT = new Options(
            "raft-kv",
            ClusterLayout.DEFAULT,
            Optional.empty(),
            false,
            Path.of("raft-data"),
            SidecarAccess.OPEN,
            PeerOptions.DEFAULT,
            BackupOptions.DEFAULT,
            Duration.ZERO,
            Settings.of(Map.of()));

    /**
     * @throws IllegalArgumentException if the node is not in the layout, {@code join} is set without a node, the sidecars require a token
     *     and the nodes have none for each other, or the drain delay is negative
     */
    public Options {
        requireNonNull(clusterName, "clusterName");
        requireNonNull(layout, "layout");
        requireNonNull(data, "data");
        requireNonNull(access, "access");
        requireNonNull(peers, "peers");
        requireNonNull(backups, "backups");
        requireNonNull(settings, "settings");
        if (access.requiresAuthentication()
                && access.token().isEmpty()
                && peers.tokenFile().isEmpty()) {
            throw new IllegalArgumentException(
                    "--peer-token-file: missing (expected: the token that nodes show each other)");
        }
        if (node.isPresent() && layout.member(node.get()).isEmpty()) {
            throw new IllegalArgumentException("--node: '" + node.get() + "' (expected: one of --cluster)");
        }
        if (join && node.isEmpty()) {
            throw new IllegalArgumentException("--join needs --node, which names the node that joins.");
        }
        if (drainDelay.isNegative()) {
            throw new IllegalArgumentException("drain: " + drainDelay + " (expected: >= 0)");
        }
    }

    /**
     * Parses a command line. Each option may be given once, unless the help says otherwise.
     *
     * @throws UsageException if an option is unknown, given twice, without a value, or has an invalid value
     */
    public static Options parse(String... arguments) throws UsageException {
        return parse(DEFAULT.settings, arguments);
    }

    /** Parses a command line, and adds settings that replace its options. */
    static Options parse(Settings settings, String... arguments) throws UsageException {
        CommandLine line = CommandLine.parse(arguments);
        Optional<String> cluster = line.string("--cluster");
        Options options;
        try {
            options = new Options(
                    line.string("--cluster-name").orElse(DEFAULT.clusterName),
                    cluster.isPresent() ? ClusterLayout.parse(cluster.get()) : DEFAULT.layout,
                    line.string("--node"),
                    line.flag("--join"),
                    line.path("--data", DEFAULT.data),
                    SidecarAccess.parse(line),
                    PeerOptions.parse(line),
                    BackupOptions.parse(line, settings),
                    line.duration("--drain-seconds", ChronoUnit.SECONDS, 3600),
                    settings);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        line.rejectUnknownOptions();
        return options;
    }

    /** Returns the nodes that run in this process. */
    List<MemberAddress> localNodes() {
        return node.flatMap(layout::member).map(List::of).orElse(layout.members());
    }

    /** Returns whether routes that write are enabled. Without authentication they must not be reachable from other machines. */
    static boolean allowsWriteRoutes(MemberAddress member, SidecarAccess access) {
        if (access.requiresAuthentication()) {
            return true;
        }
        InetSocketAddress address = new InetSocketAddress(member.host(), 0);
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }

    /** Returns whether backups are configured that must fail: the nodes ask each other for their parts, with a route that writes. */
    boolean backupsLackToken() {
        boolean isScheduled = Stream.of(Setting.BACKUP_AT, Setting.BACKUP_EVERY)
                .anyMatch(setting -> settings.value(setting).isPresent());
        return (isScheduled || !backups.equals(BackupOptions.DEFAULT))
                && !layout.members().stream().allMatch(member -> allowsWriteRoutes(member, access));
    }
}
