package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.netty.internal.http1.RequestSamples;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks in a process with little memory that neither slow clients nor a greedy host keep probes from their answers. */
@Tag("slow")
final class SmallHeapTest {

    private static final int CLIENTS = 100;
    private static final String LAST_PING = "GET /ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    private static final int RECEIVE_BUFFER_BYTES = 4 * 1024;

    @TempDir
    private Path directory;

    private final List<RawClient> clients = new ArrayList<>();
    private Process node;
    private InetSocketAddress address;

    @AfterEach
    void stop() throws InterruptedException {
        clients.forEach(RawClient::close);
        node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void aHundredClientsThatDoNotReadLeaveRoomForProbes(String version) throws Exception {
        start();
        connectClientsThatDoNotRead(version);
        assertProbeIsAnswered();
        assertThat(get("/health")).contains("\"id\":" + (SmallHeapNode.SHARDS - 1));
        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void largeResponsesThatNobodyReadsLeaveRoomForProbes() throws Exception {
        start();
        for (int i = 0; i < CLIENTS / 2; i++) {
            connect().send("GET /large HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("\r\n");
        }
        assertProbeIsAnswered();
        assertThat(get("/large")).hasSizeGreaterThan(SmallHeapNode.LARGE_BYTES);
        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void oddRequestsGetTheirStatusBesideAHundredClientsThatDoNotRead() throws Exception {
        start();
        connectClientsThatDoNotRead("1.1");
        assertThat(RequestSamples.all()).hasSizeGreaterThan(200).allSatisfy(request -> {
            try (RawClient client = new RawClient(address, RECEIVE_BUFFER_BYTES)) {
                assertThat(client.send(request.bytes() + LAST_PING).readToEnd())
                        .startsWith("HTTP/1.1 " + request.status() + " ");
            }
        });
        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void nearlyAllConnectionsCanSendTheLargestRequestAtOnce() throws Exception {
        start();
        String body = "x".repeat(64 * 1024);
        String head =
                "POST /echo?" + "q".repeat(8_000) + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: "
                        + body.length() + "\r\n" + ("Pad: " + "p".repeat(160) + "\r\n").repeat(95) + "\r\n";
        for (int i = 0; i < 250; i++) {
            connect().send(head + body.substring(1));
        }
        assertProbeIsAnswered();
        for (RawClient client : clients) {
            assertThat(client.send("x").readToEnd()).startsWith("HTTP/1.1 200 ").endsWith(body);
        }
    }

    private void connectClientsThatDoNotRead(String version) {
        for (int i = 0; i < CLIENTS; i++) {
            if (i % 20 == 0) {
                awaitNextSecond(); // The list of shards that the next clients begin to read is another one.
            }
            RawClient client =
                    connect().send("GET /health HTTP/" + version + "\r\nHost: a\r\nConnection: close\r\n\r\n");
            assertThat(client.readUntil("\r\n")).isEqualTo("HTTP/1.1 200 OK\r\n");
        }
    }

    @Test
    void aFreshNodeAnswersProbesWithoutDirectMemory() throws Exception {
        start();
        command('m');
        awaitEvent("used up");
        for (int i = 0; i < 20; i++) {
            assertProbeIsAnswered();
        }
    }

    @Test
    void aWaitingClientIsNotLeftWaitingIfTheHostHasUsedUpTheDirectMemory() throws Exception {
        start();
        RawClient client = connect().send("GET /later HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
        awaitEvent("waiting");
        command('m');
        awaitEvent("used up");
        command('c');
        assertThat(isCompleteOrEnds(client)).isTrue();
    }

    @Test
    void checksAndTheServerContinueAfterSomeSecondsWithoutMemory() throws Exception {
        start("-XX:-UseTLAB"); // Without a buffer of their own, all threads feel the lack of memory.
        awaitReadiness("\"ok\":true");
        AtomicBoolean ended = new AtomicBoolean();
        Set<RawClient> waiting = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<Void>> readers = Stream.generate(
                        () -> onOwnThread(() -> askForReadiness(ended, waiting)))
                .limit(4)
                .toList();
        command('h');
        awaitEvent("free again");
        ended.set(true);
        waiting.forEach(RawClient::close); // A connection that was accepted without memory may never get an answer.
        assertThat(readers).allSatisfy(reader -> assertThat(reader).succeedsWithin(Timeouts.WAIT));
        awaitReadiness("\"ok\":true");
        command('u');
        awaitReadiness("\"check:engine\"");
        awaitNextSecond();
        connect().send("PUT /none HTTP/1.1\r\nHost: a\r\n\r\n");
        awaitEvent("PUT unmatched 404");
    }

    private void askForReadiness(AtomicBoolean ended, Set<RawClient> waiting) {
        List<String> paths = List.of("/ready", "/none", "/lane"); // The second is logged.
        for (int i = 0; !ended.get(); i++) {
            try (RawClient client = new RawClient(address, RECEIVE_BUFFER_BYTES)) {
                waiting.add(client);
                client.send("GET " + paths.get(i % paths.size()) + " HTTP/1.0\r\n\r\n")
                        .readToEnd();
                waiting.remove(client);
            } catch (UncheckedIOException e) {
                // There may be no memory for an answer, or for the connection.
            }
        }
    }

    /** On two cores, newer JDKs have one thread for all tasks without an executor. */
    private static CompletableFuture<Void> onOwnThread(Runnable client) {
        return CompletableFuture.runAsync(client, task -> {
            Thread thread = new Thread(task, "client");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Waits for a periodic task of the event loop. */
    private void awaitNextSecond() {
        String date = date();
        await("the next second").until(() -> !date().equals(date));
    }

    private void awaitReadiness(String part) throws IOException {
        try {
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(get("/ready")).contains(part));
        } catch (ConditionTimeoutException e) {
            Running.toEnd(List.of("kill", "-QUIT", String.valueOf(node.pid())), "");
            await("a thread dump").until(() -> log().contains("JNI global refs"));
            throw new AssertionError("the node said:\n" + log(), e);
        }
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    private String date() {
        return get("/ping")
                .lines()
                .filter(line -> line.startsWith("Date: "))
                .findFirst()
                .orElseThrow();
    }

    private String get(String path) {
        try (RawClient client = new RawClient(address, RECEIVE_BUFFER_BYTES)) {
            return client.send("GET " + path + " HTTP/1.0\r\n\r\n").readToEnd();
        }
    }

    @Test
    void probesAreAnsweredWhileThreeHundredClientsAskForSlowMetricsAndReconnect() throws Exception {
        start();
        CountDownLatch requests = new CountDownLatch(300);
        AtomicBoolean ended = new AtomicBoolean();
        List<CompletableFuture<Void>> scrapers = Stream.generate(() -> onOwnThread(() -> scrape(150, requests, ended)))
                .limit(2)
                .toList();
        requests.await();
        for (int i = 0; i < 100; i++) {
            assertProbeIsAnswered();
        }
        ended.set(true);
        assertThat(scrapers).allSatisfy(scraper -> assertThat(scraper).succeedsWithin(Timeouts.WAIT));
    }

    /** Asks for metrics on a number of connections, and replaces one after the other. */
    private void scrape(int connections, CountDownLatch requests, AtomicBoolean ended) {
        Deque<RawClient> open = new ArrayDeque<>();
        while (!ended.get()) {
            open.add(new RawClient(address, RECEIVE_BUFFER_BYTES));
            open.getLast().send("GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n");
            requests.countDown();
            if (open.size() == connections) {
                open.remove().close();
            }
        }
        open.forEach(RawClient::close);
    }

    /** What happens depends on the JDK and on Netty: memory is found elsewhere, or the connection is reset or ended. */
    private static boolean isCompleteOrEnds(RawClient client) {
        try {
            String response = client.readToEnd();
            return response.isEmpty() || response.endsWith(SmallHeapNode.LATE_BODY);
        } catch (UncheckedIOException e) {
            return !(e.getCause() instanceof SocketTimeoutException);
        }
    }

    private void start() throws IOException {
        start("-XX:+ExitOnOutOfMemoryError");
    }

    private void start(String option) throws IOException {
        node = ChildJvm.of(SmallHeapNode.class, events())
                .options("-Xmx64m", "-XX:MaxDirectMemorySize=32m", option)
                .optimizing()
                .processBuilder()
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        String port = awaitEvent("port ").substring("port ".length());
        address = new InetSocketAddress("127.0.0.1", Integer.parseInt(port));
    }

    private Path events() {
        return directory.resolve("events");
    }

    /** Waits for an event, and returns its line. */
    private String awaitEvent(String start) {
        return await(start)
                .until(
                        () -> Files.exists(events())
                                ? Files.readString(events())
                                        .lines()
                                        .filter(line -> line.startsWith(start))
                                        .findFirst()
                                        .orElse("")
                                : "",
                        line -> !line.isEmpty());
    }

    private void command(char command) throws IOException {
        node.getOutputStream().write(command);
        node.getOutputStream().flush();
    }

    private RawClient connect() {
        RawClient client = new RawClient(address, RECEIVE_BUFFER_BYTES);
        clients.add(client);
        return client;
    }

    private void assertProbeIsAnswered() {
        assertThat(get("/health/quick")).endsWith("OK");
    }
}
