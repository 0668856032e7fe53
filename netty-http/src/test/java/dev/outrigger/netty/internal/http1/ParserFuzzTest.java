package dev.outrigger.netty.internal.http1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.ProblemException;
import dev.outrigger.testing.StressRun;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks with mutated requests that the parser accepts nothing that the codec of Netty refuses, and finds the same body. A fix of
 * the codec thus reaches this parser with the next version of Netty.
 *
 * <p>A round is one request. {@code -Dstress.parser=10m} tries new ones for ten minutes.
 */
@Tag("newest")
@Tag("stress")
final class ParserFuzzTest {

    private static final int DEFAULT_ROUNDS = 20_000;
    private static final int MAX_BYTES = 64 * 1024;
    private static final String REFUSED = "refused";
    private static final String ODD = "\r\n\t \"\\;:=,/?#%|{}[]()<>@+-_.0159afAFxGPH\u0000\u000b\u007f\u0080\u00ff";

    private final List<String> samples = RequestSamples.all()
            .map(RequestSample::bytes)
            .filter(bytes -> bytes.length() < 1000)
            .toList();

    @Test
    void whatNettyRefusesIsRefused() {
        StressRun run = StressRun.start(StressRun.Kind.PARSER, DEFAULT_ROUNDS);
        Random random = new Random(run.seed());
        for (int round = 0; run.continuesAfter(round); round++) {
            String request = mutate(random);
            ByteBuf input = Unpooled.copiedBuffer(request, ISO_8859_1);
            String body = parse(input);
            if (!body.equals(REFUSED)) {
                String accepted = request.substring(0, input.readerIndex());
                assertThat(parseWithNetty(accepted))
                        .as("-Dstress.parser=%d -Dstress.seed=%d, request: %s", round + 1, run.seed(), accepted)
                        .isEqualTo(body);
            }
        }
    }

    private String mutate(Random random) {
        StringBuilder request = new StringBuilder(samples.get(random.nextInt(samples.size())));
        for (int i = random.nextInt(4); i >= 0; i--) {
            int at = random.nextInt(request.length() + 1);
            int to = Math.min(request.length(), at + random.nextInt(4));
            switch (random.nextInt(4)) {
                case 0 -> request.insert(at, ODD.charAt(random.nextInt(ODD.length())));
                case 1 -> request.replace(at, to, String.valueOf(ODD.charAt(random.nextInt(ODD.length()))));
                case 2 -> request.delete(at, to);
                default -> request.insert(at, request.substring(at, Math.min(request.length(), at + 20)));
            }
        }
        return request.toString();
    }

    /** Returns the body, or {@link #REFUSED} if the request is refused or not complete. */
    private static String parse(ByteBuf input) {
        RequestParser parser = new RequestParser(new RequestIds(), HttpLimits.DEFAULT);
        try {
            if (!input.isReadable() || !parser.parse(input)) {
                return REFUSED;
            }
            if (!parser.framing().hasBody()) {
                return "";
            }
            BodyParser body = new BodyParser(parser.framing(), MAX_BYTES);
            return body.parse(input) ? new String(body.body(), ISO_8859_1) : REFUSED;
        } catch (ProblemException e) {
            return REFUSED;
        }
    }

    private static String parseWithNetty(String accepted) {
        // Netty allows chunks in version 1.1 only. Here a later minor version is the same, as RFC 9110, section 2.5,
        // says.
        String request = accepted.replaceFirst("^((\r\n)?[^\r]* HTTP/1)\\.[2-9]", "$1.1");
        EmbeddedChannel channel = new EmbeddedChannel(new HttpServerCodec(MAX_BYTES, MAX_BYTES, MAX_BYTES));
        StringBuilder body = new StringBuilder();
        boolean complete = false;
        boolean failed = false;
        channel.writeInbound(Unpooled.copiedBuffer(request, ISO_8859_1));
        for (HttpObject part = channel.readInbound(); part != null; part = channel.readInbound()) {
            failed |= part.decoderResult().isFailure();
            complete |= part instanceof LastHttpContent;
            if (part instanceof HttpContent content) {
                body.append(content.content().toString(ISO_8859_1));
            }
            ReferenceCountUtil.release(part);
        }
        channel.finishAndReleaseAll();
        return failed || !complete ? REFUSED : body.toString();
    }
}
