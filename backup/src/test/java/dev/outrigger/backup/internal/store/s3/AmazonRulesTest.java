package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store against the rules in the reference of Amazon S3. */
@Tag("slow")
class AmazonRulesTest {

    private static final ObjectName NAME = new ObjectName("shard-0-users-b1.tar.zst");
    private static final byte[] TWO_PARTS = new byte[9 << 20];

    private final List<S3Connection> connections = new ArrayList<>();
    private FakeS3 s3;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
    }

    @AfterEach
    void stop() {
        connections.forEach(S3Connection::close);
        s3.close();
    }

    private ObjectStore store() throws IOException {
        return store(s3.settings(), Map.of());
    }

    private ObjectStore store(S3Settings.Builder settings, Map<String, String> variables) throws IOException {
        S3Connection connection = S3Connection.open(
                settings.build(),
                new PartBuffers(Path.of("unused"), PartBuffers.MAX_PARTS),
                new S3Environment(name -> null, variables::get),
                System::nanoTime);
        connections.add(connection);
        return new S3Store(connection, new S3Location(FakeS3.BUCKET, "kv"));
    }

    private static StoredObject upload(ObjectStore store, byte[] content) throws IOException {
        try (ObjectSink sink = store.create(NAME, content.length)) {
            sink.write(content);
            return sink.commit();
        }
    }

    private static StoreException failure(ThrowingCallable request) {
        return catchThrowableOfType(StoreException.class, request);
    }

    @Test
    void onlyWhatCanPassIsWaitedFor() throws Exception {
        ObjectStore store = store().forCaller(() -> {}, () -> true);
        String refused =
                "400 InvalidToken, 400 KMS.DisabledException, 400 InvalidArgument, 400 EntityTooLarge, 401 Unauthorized, "
                        + "403 AccountProblem, 405 MethodNotAllowed, 409 InvalidBucketState, 411 MissingContentLength, 301 PermanentRedirect";
        String passing =
                "400 RequestTimeout, 400 BadDigest, 400 IncompleteBody, 400 ExpiredToken, 400 KMS.ThrottlingException, "
                        + "403 RequestTimeTooSkewed, 403 RequestRateLimitExceeded, 408 Timeout, 409 OperationAborted, 429 TooManyRequests, "
                        + "500 InternalError, 503 SlowDown";
        for (String error : (refused + ", " + passing).split(", ", -1)) {
            s3.answer("PutObject", Answer.error(Integer.parseInt(error.substring(0, 3)), error.substring(4)));
            StoreException failure = failure(() -> store.replace(NAME, new byte[1]));
            assertThat(failure.kind()).as(error).isEqualTo(refused.contains(error) ? Kind.REFUSED : Kind.WAIT);
            assertThat(failure.reason()).contains("answered PutObject for ", " with " + error);
        }
    }

    /** The answer to HEAD has a status, but no code. */
    @Test
    void aLookupTellsAnExpiredTokenFromAnInvalidOne() throws Exception {
        ObjectStore store = store();
        s3.answer(".*", Answer.error(400, "ExpiredToken"));
        assertThat(failure(() -> store.stat(NAME)).describe())
                .startsWith("Because of an error, the store of backups is not available. The store at " + s3.endpoint()
                        + " answered GetObject")
                .contains("with 400 ExpiredToken: the session token has expired");
        s3.answer(".*", Answer.error(400, "InvalidToken"));
        assertThat(failure(() -> store.stat(NAME)).kind()).isEqualTo(Kind.REFUSED);
        s3.answer("HeadObject", Answer.error(403, ""));
        s3.calls.clear();
        assertThat(store.stat(NAME)).isEmpty();
    }

    @Test
    void anObjectThatIsDeniedAndNotListedIsMissing() throws Exception {
        ObjectStore store = store();
        s3.answer("HeadObject|GetObject", Answer.error(403, "AccessDenied"));
        assertThat(store.stat(NAME)).isEmpty();
        store.replace(NAME, new byte[1]);
        assertThat(failure(() -> store.stat(NAME)).reason())
                .contains("answered GetObject", "403 AccessDenied. Give the credentials the permission s3:GetObject.");
    }

    @Test
    void aListOfUploadsThatIsCutWithoutAMarkerIsNotWaitedFor() throws Exception {
        s3.answer(
                "ListMultipartUploads",
                Answer.xml("<ListMultipartUploadsResult><IsTruncated>true</IsTruncated></ListMultipartUploadsResult>"));
        assertThat(failure(store()::unfinished).describe()).contains("has cut the list of open uploads");
    }

    @Test
    void theRegionIsThatOfTheSettingsThenOfTheEnvironmentThenTheDefault() throws Exception {
        assertThat(store().list("", "", 1)).isEmpty();
        s3.region = "eu-west-3";
        assertThat(failure(() -> store().list("", "", 1)).reason())
                .endsWith("400 AuthorizationHeaderMalformed: the region is wrong. Set s3-region to eu-west-3.");
        assertThat(store(s3.settings(), Map.of("AWS_REGION", "eu-west-3")).list("", "", 1))
                .isEmpty();
        assertThat(store(s3.settings().region("eu-west-3"), Map.of("AWS_REGION", "other"))
                        .list("", "", 1))
                .isEmpty();
    }

    @Test
    void anEndpointMayHaveAPath() throws Exception {
        s3.path = "/storage/v1/s3";
        store(s3.settings().endpoint(URI.create(s3.endpoint() + "/")), Map.of()).putIfAbsent(NAME, new byte[1]);
        assertThat(store().list("", "", 1)).hasSize(1);
    }

    @Test
    void aBucketThatDemandsAKmsKeyGetsItWithEachObject() throws Exception {
        s3.demandedKey = Optional.of("arn:aws:kms:us-east-1:111122223333:key/1");
        assertThat(failure(() -> store().probe("n")).reason())
                .contains("answered PutObject", "403 AccessDenied", "s3-kms-key");

        ObjectStore store = store(s3.settings().kmsKey(s3.demandedKey.get()), Map.of());
        assertThat(store.probe("n")).isEqualTo(new StoreCapabilities(true, true));
        assertThat(upload(store, TWO_PARTS).bytes()).isEqualTo(TWO_PARTS.length);

        // Otherwise only shards above one part would fail.
        s3.policy = (action, resource) -> !action.equals("kms:Decrypt");
        assertThat(failure(() -> store.probe("n")).reason())
                .contains(
                        "answered GetObject", "403 AccessDenied", "Give them the permission kms:Decrypt on that key.");
    }

    @Test
    void onlyArchivesGetTheStorageClassAndTheProbeTriesIt() throws Exception {
        ObjectStore store = store(s3.settings().storageClass("standard_ia").encryption("aes256"), Map.of());
        upload(store, new byte[1]);
        store.putIfAbsent(new ObjectName("manifest"), new byte[1]);
        assertThat(s3.header("kv/" + NAME, "x-amz-storage-class")).contains("STANDARD_IA");
        assertThat(s3.header("kv/manifest", "x-amz-storage-class")).isEmpty();
        assertThat(s3.calls)
                .allMatch(call -> call.header("x-amz-server-side-encryption").equals(Optional.of("AES256")));

        s3.fault = call -> call.header("x-amz-storage-class").map(name -> Answer.error(400, "InvalidStorageClass"));
        assertThat(failure(() -> store.probe("n")).reason()).contains("s3-storage-class");
        assertThat(failure(() -> upload(store, TWO_PARTS)).reason())
                .contains("answered CreateMultipartUpload", "400 InvalidStorageClass");
    }

    @Test
    void anUploadThatCannotBeCompletedAnyMoreIsLeftToTheNextAttempt() throws Exception {
        ObjectStore store = store();
        for (Answer answer :
                List.of(Answer.error(409, "ConditionalRequestConflict"), Answer.error(404, "NoSuchUpload"))) {
            s3.calls.clear();
            s3.answer("CompleteMultipartUpload", answer);
            assertThat(failure(() -> upload(store, TWO_PARTS)).kind()).isEqualTo(Kind.WAIT);
            assertThat(s3.calls)
                    .filteredOn(call -> call.operation().equals("CompleteMultipartUpload"))
                    .hasSize(1);
            assertThat(s3.openUploads()).isZero();
        }
    }

    @Test
    void anErrorInTheBodyOfACompletionHasItsKindToo() throws Exception {
        ObjectStore store = store();
        for (String code : List.of("EntityTooLarge", "InvalidPart", "InternalError")) {
            s3.answer("CompleteMultipartUpload", Answer.error(200, code));
            assertThat(failure(() -> upload(store, TWO_PARTS)).kind())
                    .isEqualTo(code.equals("InternalError") ? Kind.WAIT : Kind.REFUSED);
        }
    }

    @Test
    void aProxyThatCannotBeUsedStopsOnlyItsOwnRequests() throws Exception {
        assertThat(store(s3.settings(), Map.of("HTTPS_PROXY", "socks5://p:1")).stat(NAME))
                .isEmpty();
        assertThat(store(s3.settings(), Map.of("HTTP_PROXY", "socks5://p:1", "NO_PROXY", "*"))
                        .stat(NAME))
                .isEmpty();
        assertThat(failure(() -> store(s3.settings(), Map.of("HTTP_PROXY", "socks5://p:1"))
                                .stat(NAME))
                        .describe())
                .startsWith("The proxy in HTTP_PROXY is malformed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompletionMayTakeLongerThanAnyOtherRequest(boolean silent) throws Exception {
        s3.completionTenths = 35;
        s3.silentWhileCompleting = silent;
        ObjectStore store = store(s3.settings().requestTimeout(Duration.ofSeconds(3)), Map.of());
        assertThat(store.stat(NAME)).isEmpty(); // Loads the classes.
        assertThat(upload(store, TWO_PARTS).bytes()).isEqualTo(TWO_PARTS.length);
    }

    @Test
    void anObjectIsArchivedIfItsClassSaysSoAndItCannotBeRead() throws Exception {
        ObjectStore store = store();
        for (List<String> header : List.of(
                List.of("x-amz-storage-class", "DEEP_ARCHIVE"), List.of("x-amz-archive-status", "ARCHIVE_ACCESS"))) {
            store.replace(NAME, new byte[1]);
            s3.setHeader(s3.keys(""), "x-amz-storage-class", "GLACIER_IR");
            assertThat(store.status(NAME).orElseThrow().archived()).isFalse();
            s3.setHeader(s3.keys(""), header.get(0), header.get(1));
            s3.setHeader(s3.keys(""), "x-amz-restore", "ongoing-request=\"true\"");
            assertThat(store.status(NAME).orElseThrow().archived()).isTrue();
            assertThat(failure(() -> store.read(NAME)).kind()).isEqualTo(Kind.ARCHIVED);
            s3.answer("GetObject", Answer.error(503, "ServiceUnavailable"));
            assertThat(failure(() -> store.status(NAME)).kind()).isEqualTo(Kind.WAIT);
            s3.fault = call -> Optional.empty();
            s3.setHeader(s3.keys(""), "x-amz-restore", "ongoing-request=\"false\"");
            assertThat(store.status(NAME).orElseThrow().archived()).isFalse();
        }
    }
}
