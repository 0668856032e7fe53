package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ExactInputStream;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.internal.store.file.DiskStreams;
import dev.outrigger.backup.internal.store.s3.FakeS3;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which answers of a bucket and of a disk put a piece in doubt. */
@Tag("integration")
class UnreadablePieceAtStoresTest {

    @TempDir
    Path directory;

    private volatile String badPiece = "";

    @ParameterizedTest
    @CsvSource({
        "GetObject, 400, KMS.DisabledException, damaged",
        "GetObject, 500, InternalError, damaged",
        "GetObject|HeadObject, 403, AccessDenied, damaged",
        "GetObject, 403, InvalidObjectState, completed",
        "GetObject, 503, ServiceUnavailable, completed",
        "GetObject, 504, GatewayTimeout, completed"
    })
    void inABucket(String requests, int status, String code, String expected) throws Exception {
        String root = "s3://" + FakeS3.BUCKET + "/node";
        try (FakeS3 bucket = new FakeS3();
                NodeAtRealStore real = new NodeAtRealStore(
                        directory,
                        root,
                        builder -> builder.s3(bucket.settings().build())
                                .policy(BackupPolicy.at(root).incremental(5)))) {
            Operator operator = withTwoBackups(real, root);
            String piece = Collections.max(bucket.calls, Comparator.comparingInt(call -> call.body().length))
                    .key();
            bucket.fault = call -> Optional.of(FakeS3.Answer.error(status, code))
                    .filter(any -> call.key().equals(piece) && call.operation().matches(requests));

            assertOutcome(operator, expected, code);
        }
    }

    @ParameterizedTest
    @CsvSource({"Input/output error, damaged", "Connection timed out, completed"})
    void inADirectory(String error, String expected) throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Location root = Location.parse(backups.toString());
        try (NodeAtRealStore real = new NodeAtRealStore(
                directory,
                root.toString(),
                builder -> builder.policy(BackupPolicy.at(root.toString()).incremental(5))
                        .opener(location -> failing(
                                DirectoryStore.open((FileLocation) location, AllowedLocations.of(List.of(root))),
                                (FileLocation) location,
                                error)))) {
            Operator operator = withTwoBackups(real, root.toString());
            try (Stream<Path> pieces = Files.list(backups.resolve("pieces"))) {
                badPiece = pieces.max(
                                Comparator.comparingLong(piece -> piece.toFile().length()))
                        .orElseThrow()
                        .getFileName()
                        .toString();
            }

            assertOutcome(operator, expected, "the disk reports an I/O error");
        }
    }

    private static Operator withTwoBackups(NodeAtRealStore real, String root) throws IOException {
        Operator operator = new Operator(real.node, root);
        real.node.tables.put("users", Map.of("0/large", Operator.LARGE));
        operator.backUp("b1", "b2");
        return operator;
    }

    private static void assertOutcome(Operator operator, String expected, String error) {
        JsonObject job = operator.verify("b2");

        assertThat(operator.listed("status")).isEqualTo(Map.of("b1", expected, "b2", expected));
        if (expected.equals("damaged")) {
            assertThat(job.object("result").objects("findings").get(0).string("reason"))
                    .contains("piece: pieces/", error);
            operator.backUp("b3");
            assertThat(operator.run("/restore", operator.restoreRequest("b3"))
                            .object("result")
                            .string("status"))
                    .isEqualTo("completed");
        }
    }

    /** Lets the file of the bad piece fail in its middle, with what the JDK throws for an error of the system. */
    private ObjectStore failing(ObjectStore store, FileLocation location, String error) {
        return (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().matches("read|readExpecting")
                            && arguments[0] instanceof ObjectName name
                            && name.value().equals(badPiece)) {
                        InputStream sector = new InputStream() {
                            @Override
                            public int read() throws IOException {
                                throw new IOException(error);
                            }

                            @Override
                            public int read(byte[] bytes, int offset, int length) throws IOException {
                                return read();
                            }
                        };
                        InputStream before =
                                new ByteArrayInputStream(store.read(name, 4_096).orElseThrow());
                        return Optional.of(new ExactInputStream(
                                DiskStreams.ofFile(new SequenceInputStream(before, sector), location, badPiece),
                                store.stat(name).orElseThrow(),
                                0,
                                () -> {}));
                    }
                    try {
                        Object result = method.invoke(store, arguments);
                        return result instanceof ObjectStore pieces ? failing(pieces, location, error) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
