package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.FakeS3.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A listing is complete, or it fails. Each page has three keys. */
class ListingOrderTest {

    private FakeS3 server;
    private S3Connection connection;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = new FakeS3();
        connection = S3ProxyClients.connect(server.settings().build());
        store = new S3Store(connection, new S3Location(FakeS3.BUCKET, "p"));
    }

    @AfterEach
    void stop() {
        connection.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"d e f a b c, true", "a z c b d e, true", "a z c b d e, false"})
    void aWrongOrderFailsEachKindOfListingBeforeItShowsAnything(String names, boolean tokens) {
        listAs(names, tokens);
        List<Object> visited = new ArrayList<>();

        assertWrongOrder(() -> store.list("", "", 1));
        assertWrongOrder(() -> store.forEach(visited::add));
        assertWrongOrder(() -> store.forEach(List.of(""), visited::add));
        assertWrongOrder(() -> store.forEachReadable("", visited::add));
        assertWrongOrder(() -> store.forEachArchivable("", visited::add));
        assertThat(visited).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b c d e f g h i j a", "b c d x/ y/ z/ a", "a b c d e f a b c"})
    void aWrongOrderIsFoundOnAnyPage(String names) {
        listAs(names, true);
        assertWrongOrder(this::all);
    }

    @Test
    void aListingThatFindsNothingStillReportsEachAnswer() throws IOException {
        List<String> events = new ArrayList<>();
        ObjectStore reporting = store.forCaller(() -> events.add("answer"), () -> false);
        reporting.pieces().forEachArchivable("", object -> events.add("object"));
        listAs("a b c d e f g", true);

        reporting.forEachArchivable("", object -> events.add("object"));

        assertThat(events).hasSize(1 + 3).containsOnly("answer");
    }

    @Test
    void aSinglePageMayHaveAnyOrderButIsAWarning() throws IOException {
        listAs("c a b", true);

        assertThat(all()).isEqualTo("a b c");
        assertThat(store.caveats()).containsExactly(StoreCaveat.LISTS_UNSORTED);
    }

    @ParameterizedTest
    @CsvSource({
        // As SeaweedFS lists a bucket with versions.
        "a-1 a a0 b, a a-1 a0 b",
        "a-1 a-2 a-3 a-4 a b, a a-1 a-2 a-3 a-4 b",
        "a-1 a-2 a-3 a-4 a-5 a-6 a, a-1 a-2 a-3 a a-4 a-5 a-6",
        // A page repeats the end of the one before.
        "a b c b c d, a b c d",
        // Common prefixes are sorted without their slash, or come first.
        "0 1 a/ a-1 b, 0 1 a-1 b",
        "x/ y/ z/ a b, a b",
        // In the order of UTF-8, which is not that of Java.
        "a b\uFFFD b\uD83D\uDE00 b\uD83D\uDE01 c, a c"
    })
    void theOrdersOfWorkingStoresAreAccepted(String names, String expected) throws IOException {
        listAs(names, true);

        assertThat(all()).isEqualTo(expected);
        assertThat(store.caveats()).isEmpty();
    }

    @Test
    void aListingWithoutTokensContinuesAfterItsGreatestKeyInTheOrderOfUtf8() throws IOException {
        listAs("a b\uFFFD b\uD83D\uDE00 b\uD83D\uDE01 b\uD83D\uDE02 b\uD83D\uDE03 c", false);
        assertThat(all()).isEqualTo("a c");
    }

    @Test
    void theAnswerOfAnotherServerIsNoEmptyListing() {
        for (String body : List.of("", "<html><body>Welcome</body></html>", "<ListAllMyBucketsResult/>")) {
            server.fault = call -> Optional.of(Answer.xml(body));

            assertThatThrownBy(this::all).hasMessageContaining("something that is no listing");
        }
    }

    @Test
    void aStoreThatMisreadsItsTokenIsAskedByName() throws IOException {
        listAs("a b c d e f g", true);
        var pages = server.fault;
        server.fault = call -> call.query().containsKey("continuation-token")
                ? Optional.of(Answer.xml("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"))
                : pages.apply(call);

        assertThat(all()).isEqualTo("a b c d e f g");
    }

    @Test
    void eachPageTakesOneRequest() throws IOException {
        listAs("a b c d e f g h i", true);

        assertThat(all()).isEqualTo("a b c d e f g h i");
        assertThat(server.calls).hasSize(3);
    }

    @Test
    void pagesOfUploadsThatGoRoundInACircleFail() {
        server.fault = call -> Optional.of(Answer.xml("<ListMultipartUploadsResult><IsTruncated>true</IsTruncated>"
                + "<NextKeyMarker>" + ("p/a".equals(call.query().get("key-marker")) ? "p/b" : "p/a")
                + "</NextKeyMarker></ListMultipartUploadsResult>"));

        assertThatThrownBy(store::unfinished).hasMessageContaining("has cut the list of open uploads");
    }

    private void listAs(String names, boolean tokens) {
        server.fault = new PagedListing(
                Stream.of(names.split(" ", -1)).map(name -> "p/" + name).toList(), 3, tokens);
    }

    private String all() throws IOException {
        List<String> names = new ArrayList<>();
        store.forEach(object -> names.add(object.name().value()));
        return String.join(" ", names);
    }

    private static void assertWrongOrder(ThrowingCallable listing) {
        assertThatThrownBy(listing)
                .isInstanceOfSatisfying(
                        StoreException.class,
                        e -> assertThat(e.describe())
                                .endsWith(
                                        "sends the pages of a listing out of order, so backups could be overlooked."
                                                + " Copy the backups to a bucket that sorts its listings by name, and use that one."));
    }
}
