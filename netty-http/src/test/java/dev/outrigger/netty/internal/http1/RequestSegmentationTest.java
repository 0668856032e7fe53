package dev.outrigger.netty.internal.http1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.ProblemException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the result of parsing does not depend on how the network splits a request into segments. */
final class RequestSegmentationTest {

    static Stream<RequestSample> samples() {
        return RequestSamples.all();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aRequestInOneByteSegmentsMeansTheSame(RequestSample request) {
        byte[] bytes = bytes(request);
        IncrementalParser bytewise = new IncrementalParser();
        for (int i = 0; i < bytes.length; i++) {
            bytewise.feed(bytes, i, i + 1);
        }
        assertThat(bytewise.outcome()).isEqualTo(whole(bytes));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aRequestCutInTwoAnywhereMeansTheSame(RequestSample request) {
        byte[] bytes = bytes(request);
        String whole = whole(bytes);
        // Long requests consist of repeated bytes, so only their start and end are tested at each position.
        for (int cut = 1; cut < bytes.length; cut += cut > 600 && cut < bytes.length - 600 ? 97 : 1) {
            IncrementalParser inTwo = new IncrementalParser();
            inTwo.feed(bytes, 0, cut);
            inTwo.feed(bytes, cut, bytes.length);
            assertThat(inTwo.outcome()).as("cut at %s", cut).isEqualTo(whole);
        }
    }

    private static byte[] bytes(RequestSample request) {
        return request.bytes().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String whole(byte[] bytes) {
        IncrementalParser whole = new IncrementalParser();
        whole.feed(bytes, 0, bytes.length);
        return whole.outcome();
    }

    /** Parses the head and the body of one request, like a connection. */
    private static final class IncrementalParser {

        private final RequestParser parser = new RequestParser(new RequestIds(), HttpLimits.DEFAULT);
        private BodyParser body;
        private String outcome = "";

        void feed(byte[] bytes, int from, int to) {
            ByteBuf input = Unpooled.wrappedBuffer(bytes, from, to - from);
            try {
                while (outcome.isEmpty() && input.isReadable()) {
                    read(input);
                }
            } catch (ProblemException e) {
                outcome = e.problem().status() + " " + e.problem().error();
            }
        }

        private void read(ByteBuf input) {
            int before = input.readableBytes();
            if (body == null) {
                if (parser.parse(input)) {
                    begin();
                }
            } else if (body.parse(input)) {
                end(body.body());
            }
            assertThat(outcome.isEmpty() && body == null && input.readableBytes() == before)
                    .as("stuck")
                    .isFalse();
        }

        private void begin() {
            if (parser.framing().hasBody()) {
                body = new BodyParser(parser.framing(), 64 * 1024);
            } else {
                end(new byte[0]);
            }
        }

        private void end(byte[] bytes) {
            RequestHead head = parser.head();
            outcome = head.method() + " " + head.rawPath() + " " + head.isVersion10() + " " + head.headers("Host") + " "
                    + parser.framing().isKeepAlive() + " " + Arrays.hashCode(bytes);
        }

        String outcome() {
            assertThat(outcome).as("what the request means").isNotEmpty();
            return outcome;
        }
    }
}
