package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.internal.store.s3.FakeS3.Call;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class S3BatchDeleteTest {

    private static final List<ObjectName> NAMES =
            Stream.of("a", "b", "c").map(ObjectName::new).toList();

    private FakeS3 s3;
    private S3Connection connection;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        connection = S3ProxyClients.connect(s3.settings().build());
        store = new S3Store(connection, new S3Location(FakeS3.BUCKET, "kv"));
        NAMES.forEach(name -> s3.add("kv/" + name, new byte[1]));
    }

    @AfterEach
    void stop() {
        connection.close();
        s3.close();
    }

    @Test
    void oneRequestWithOnlyAnMd5AndNoVersionDeletesAll() throws IOException {
        s3.versioned = true;

        assertThat(store.tryDelete(NAMES)).isEmpty();

        assertThat(s3.keys("")).isEmpty();
        assertThat(s3.calls).extracting(Call::operation).containsExactly("DeleteObjects");
        assertThat(s3.calls.getFirst().headers().keySet())
                .noneMatch(header -> header.toLowerCase(Locale.ROOT).contains("checksum"));
        assertThat(new String(s3.calls.getFirst().body(), UTF_8)).doesNotContain("Version");
        assertThat(store.caveats()).containsExactly(StoreCaveat.KEEPS_VERSIONS);
    }

    @Test
    void aKeyWithAnErrorRemains() throws IOException {
        s3.policy = (action, resource) -> !resource.endsWith("/b");

        assertThat(store.tryDelete(NAMES)).containsExactly(NAMES.get(1));
    }

    @Test
    void allRemainIfTheStoreConfirmsNone() throws IOException {
        for (Answer answer : List.of(
                Answer.error(501, "NotImplemented"),
                Answer.error(400, "NotImplemented"),
                Answer.error(405, "MethodNotAllowed"),
                Answer.error(403, "AccessDenied"),
                Answer.error(500, "InternalError"),
                Answer.xml("<DeleteResult/>"),
                Answer.xml("<DeleteResult><Deleted/></DeleteResult>"),
                Answer.xml("<html>Sign in</html>"),
                Answer.xml(""))) {
            s3.answer("DeleteObjects", answer);

            assertThat(store.tryDelete(NAMES)).isEqualTo(NAMES);
        }
    }
}
