package dev.outrigger.backup;

import static dev.outrigger.backup.GeneratedBackups.id;
import static dev.outrigger.backup.GeneratedBackups.tables;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Listings of thousands of backups, by a process with a heap of 64 MiB. {@code -Dbackups=500000} makes more for {@code TOO_MANY}. */
@Tag("slow")
class LargeListingTest {

    private static final byte[] KEY = "0123456789abcdef".getBytes(UTF_8);
    private static final int BACKUPS = 5_000;
    private static final int TABLES = 20;

    enum Case {
        /** No two backups have a table in common, so the cache can share nothing. */
        OWN_AND_SIGNED_WITH_RULE,
        OWN_WITHOUT_RULE,
        FOREIGN,
        /** More than the list explains the rule for. They have no tables, which keeps the test short. */
        TOO_MANY
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void aSecondListingReadsAtMostOnePercentOfTheManifests(Case which) throws Exception {
        Process node = ChildJvm.of(Node.class, directory, which.name())
                .options(
                        "-Xmx64m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Dbackups=" + Integer.getInteger("backups", 15_001))
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        StressRun.print(output);
        assertThat(node.waitFor()).as(output).isZero();
    }

    /** The process with a small heap. */
    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws Exception {
            Case which = Case.valueOf(arguments[1]);
            boolean signed = which == Case.OWN_AND_SIGNED_WITH_RULE;
            GeneratedBackups backups = new GeneratedBackups(
                    which == Case.FOREIGN ? "node-2" : "node-1",
                    signed ? ManifestSigner.with(SigningKey.of(KEY)) : ManifestSigner.NONE,
                    sequence -> switch (which) {
                        case TOO_MANY -> List.of();
                        case OWN_WITHOUT_RULE -> tables("events-" + sequence + "-", 2);
                        default -> tables("events-" + sequence + "-", TABLES);
                    });
            BackupPolicy policy = BackupPolicy.at(TEST_LOCATION);
            UnaryOperator<BackupsBuilder> settings = builder -> (signed ? builder.signingKey(KEY) : builder)
                    .policy(which == Case.OWN_WITHOUT_RULE ? policy : policy.keepLast(3))
                    .opener(at ->
                            at.toString().equals(TEST_LOCATION) ? backups.store(new MemoryStore()) : new MemoryStore());
            try (TestNode node = new TestNode(Path.of(arguments[0]), settings).start()) {
                Awaitility.await().until(() -> !node.jobs("gc").isEmpty());
                node.await(node.jobs("gc").get(0).string("id"), "completed");
                backups.count = which == Case.TOO_MANY ? Integer.getInteger("backups") : BACKUPS;
                check(which, node, backups);
            }
        }

        private static void check(Case which, TestNode node, GeneratedBackups backups) {
            String page = "/backups?location=" + TEST_LOCATION;
            String first = node.get(page);
            JsonObject newest = json(first).objects("backups").get(0);
            assertThat(newest.string("backup_id")).isEqualTo(id(backups.count).value());
            StressRun.print(which + ", first listing: " + backups.reads.getAndSet(0) + " manifests");
            assertThat(node.get(page)).isEqualTo(first);
            StressRun.print(which + ", second listing: " + backups.reads + " manifests");
            if (backups.count <= 200_000) {
                for (String path :
                        List.of(page + "&limit=1", "/backups", "/backups/" + id(7) + "?location=" + TEST_LOCATION)) {
                    // The list of all locations does not wait for a slow one.
                    Awaitility.await().pollInSameThread().until(() -> {
                        String answer = node.get(path);
                        return answer.startsWith("200 ") && !answer.contains("has not answered within");
                    });
                }
                assertThat(backups.reads).hasValueLessThanOrEqualTo(backups.count / 100);
            }
            assertThat(newest.optionalString("retention")).isEqualTo(Optional.ofNullable(retention(which)));
        }

        private static String retention(Case which) {
            return switch (which) {
                case OWN_AND_SIGNED_WITH_RULE -> "stays: backup-keep-last=3 (no good backup of this rule is newer)";
                case OWN_WITHOUT_RULE -> "stays: this node has no retention rule default";
                case FOREIGN -> null;
                case TOO_MANY ->
                    "unknown: this writer has too many backups or tables here for a list."
                            + " A cleanup with dry_run=true tells what retention rule default deletes";
            };
        }
    }
}
