package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check that tries each location before the first backup needs it. */
class LocationCheckTest {

    private static final String ROOT = "s3://bucket";
    private static final String REFUSED = "No backup can be written at s3://bucket. 403 AccessDenied.";

    @TempDir
    Path directory;

    private TestNode node;
    private final List<Operation> operations = new CopyOnWriteArrayList<>();
    private volatile Set<Operation> refused = Set.of();

    private void start(UnaryOperator<BackupsBuilder> settings) throws IOException {
        node = new TestNode(directory, settings);
        node.store(ROOT).setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                operations.add(operation);
                if (refused.contains(operation)) {
                    throw new StoreException(
                            StoreException.Kind.REFUSED, new Diagnosis("403 AccessDenied", "").asDenied(), null);
                }
            }
        });
        node.start();
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private HealthResult check() throws Exception {
        return node.sidecar.checks.get("backup-locations").check();
    }

    private void awaitHealthy() {
        await().untilAsserted(() -> assertThat(check()).isEqualTo(HealthResult.healthy()));
    }

    private void awaitFailure(String message) {
        await().untilAsserted(() -> assertThat(check().message()).contains(message));
    }

    private void awaitOperations(Operation... expected) {
        await().untilAsserted(() -> {
            check();
            assertThat(operations).containsExactly(expected);
        });
    }

    @Test
    void itWritesAtTheStartAndAfterAFailureAndOtherwiseReadsEveryFewMinutes() throws Exception {
        start(builder -> builder);
        awaitHealthy();
        node.clock.advance(Duration.ofMinutes(4));
        awaitOperations(Operation.PROBE);

        refused = Set.of(Operation.LIST);
        node.clock.advance(Duration.ofMinutes(1));
        awaitFailure(REFUSED);
        assertThat(check().action())
                .hasValueSatisfying(action -> assertThat(action).contains("backup-only-read"));

        node.clock.advance(Duration.ofSeconds(30));
        awaitHealthy();
        assertThat(operations).containsExactly(Operation.PROBE, Operation.LIST, Operation.PROBE);
    }

    @Test
    void aRefusedConnectionHasItsRemedyOnceAndIsLeftToTheLogOfTheCheck() throws Exception {
        start(builder -> builder);
        awaitHealthy();
        try (LogCapture log = LogCapture.of("outrigger.backup", Level.WARN)) {
            node.store(ROOT).setHook(new Hook() {
                @Override
                public void before(Operation operation, String name) throws IOException {
                    throw new StoreException(
                            StoreException.Kind.WAIT,
                            new Diagnosis("Cannot connect.", "Check it."),
                            new ConnectException());
                }
            });
            node.clock.advance(Duration.ofMinutes(5));

            awaitFailure("No backup can be written at s3://bucket. Cannot connect.");
            assertThat(check().action()).hasValue("Check it.");
            assertThat(log.events())
                    .noneMatch(event -> event.getFormattedMessage().contains("cannot be used"));
        }
    }

    @Test
    void aFailedBackupMakesItWriteAgain() throws Exception {
        start(builder -> builder);
        awaitHealthy();
        refused = Set.of(Operation.PUT_IF_ABSENT, Operation.PROBE);
        assertThat(TestNode.awaitResponse(
                        node.send(Method.POST, "/backup", "{\"backup_id\":\"b1\",\"location\":\"" + ROOT + "\"}")))
                .startsWith("500");
        awaitFailure(REFUSED);
    }

    @Test
    void aRefusedRequestWithoutAJobMakesItTryAtOnce() throws Exception {
        start(builder -> builder);
        awaitHealthy();
        refused = Set.of(Operation.values());

        assertThat(node.post("/backup", "{\"backup_id\":\"b1\",\"location\":\"" + ROOT + "\"}"))
                .startsWith("502");

        awaitFailure(REFUSED);
    }

    @Test
    void aRefusedListOfAllLocationsMakesItTryAtOnce() throws Exception {
        start(builder -> builder);
        awaitHealthy();
        refused = Set.of(Operation.values());

        node.get("/backups");

        awaitFailure(REFUSED);
    }

    @Test
    void aRootThatRefusesWritesIsNoFaultOnceABackupBelowItHasSucceeded() throws Exception {
        refused = Set.of(Operation.PROBE);
        start(builder -> builder);
        awaitFailure(REFUSED);

        assertThat(node.backUp("b1")).startsWith("200");
        awaitHealthy();
        node.restart();
        awaitHealthy();

        node.store().setHook(StoreHooks.refusing("403 AccessDenied"));
        node.restart();
        awaitFailure(REFUSED);
    }

    @Test
    void aRootThatIsOnlyReadIsNeverWritten() throws Exception {
        start(builder -> builder.settings(Settings.of(Map.of("backup-only-read", ROOT))));
        awaitHealthy();
        refused = Set.of(Operation.LIST);
        node.clock.advance(Duration.ofMinutes(5));
        awaitFailure(REFUSED.replace("written", "read"));
        node.clock.advance(Duration.ofSeconds(30));
        awaitOperations(Operation.LIST, Operation.LIST, Operation.LIST);
    }

    @Test
    void withPoliciesOnlyTheirLocationsAreTried() throws Exception {
        start(builder -> builder.policy(BackupPolicy.at(TestNode.TEST_LOCATION).keepLast(1)));
        awaitHealthy();
        assertThat(operations).isEmpty();
    }

    @Test
    void aLocationThatHangsIsNamedHidesNoOtherAndEndsWithTheNode() throws Exception {
        refused = Set.of(Operation.PROBE);
        start(builder -> builder.root(ROOT + "/hangs"));
        Hook blocking = StoreHooks.blocking(Operation.PROBE, "", new CountDownLatch(1));
        CountDownLatch asked = new CountDownLatch(1);
        node.store(ROOT + "/hangs").setHook(new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.PROBE) {
                    asked.countDown();
                }
                blocking.before(operation, name);
            }
        });
        awaitFailure(REFUSED);
        await().until(() -> asked.getCount() == 0);

        node.clock.advance(Duration.ofSeconds(15));
        awaitFailure(REFUSED + " No backup can be written at s3://bucket/hangs. It has not answered for 15 s.");

        node.close();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("outrigger-backup-location"));
    }

    @Test
    void aStoreThatAnswersSlowlyIsNotSilent() throws Exception {
        try (FakeS3 s3 = new FakeS3()) {
            NodeAtRealStore real = new NodeAtRealStore(
                    directory,
                    "s3://backups/kv",
                    builder -> builder.s3(s3.settings().build()));
            node = real.node;
            List<Optional<String>> messages = new CopyOnWriteArrayList<>();
            s3.fault = call -> {
                if (call.key().contains(StoreProbe.PREFIX)) {
                    node.clock.advance(Duration.ofSeconds(4));
                    messages.add(assertDoesNotThrow(this::check).message());
                }
                return Optional.empty();
            };

            awaitHealthy();

            assertThat(messages).hasSizeGreaterThan(4).containsOnly(Optional.empty());
        }
    }

    @Test
    void nothingIsTriedBeforeTheHostStartsTheWork() throws Exception {
        start(BackupsBuilder::startedByHost);
        assertThat(check().details()).containsEntry("notes", "s3://bucket is not tried yet.");
        assertThat(operations).isEmpty();
        node.backups.start();
        // The search for older backups lists the location meanwhile.
        await().untilAsserted(() -> {
            check();
            assertThat(operations).containsOnlyOnce(Operation.PROBE);
        });
    }

    @Test
    void aMissingRootIsNamedAndNotCreatedNotEvenBelowAnotherRoot() throws Exception {
        Path outer = Files.createDirectory(directory.resolve("backups"));
        Path missing = outer.resolve("disk");
        NodeAtRealStore real =
                new NodeAtRealStore(directory, missing.toString(), builder -> builder.root(outer.toString()));
        node = real.node;

        assertThat(real.check().message().orElseThrow())
                .contains(fileUrl(missing) + ". ", "for backups does not exist");
        assertThat(outer).isEmptyDirectory();

        Files.createDirectory(missing);
        node.clock.advance(Duration.ofSeconds(30));
        awaitHealthy();
        assertThat(missing).isEmptyDirectory();
    }
}
