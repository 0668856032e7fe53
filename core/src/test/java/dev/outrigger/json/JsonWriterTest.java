package dev.outrigger.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class JsonWriterTest {

    @Test
    void aPathIsAStringAndACounterIsANumber() {
        assertThat(write(json -> json.anyField("path", Path.of("data", "x")).anyField("count", new AtomicLong(3))))
                .isEqualTo("{\"path\":\"data%sx\",\"count\":3}", File.separator.replace("\\", "\\\\"));
    }

    @Test
    void fieldsAndElementsAreSeparatedAtEachDepth() {
        assertThat(write(json -> json.object("empty", inner -> {})
                        .object("one", inner -> inner.field("a", 1).nullField("b"))
                        .array("list", list -> list.element("x").element(2).element(part -> part.field("c", true)))
                        .strings("none", List.of())
                        .numbers("numbers", List.of(3, 4))
                        .optionalObject("missing", Optional.empty(), (part, value) -> {})))
                .isEqualTo("{\"empty\":{},\"one\":{\"a\":1,\"b\":null},\"list\":[\"x\",2,{\"c\":true}],"
                        + "\"none\":[],\"numbers\":[3,4],\"missing\":null}");
    }

    @Test
    void anyTextIsReadBackAsItWas() throws IOException {
        StringBuilder all = new StringBuilder("\"\\/ 🌱 ");
        for (char c = 0; c < Character.MIN_SURROGATE; c++) {
            all.append(c);
        }

        assertThat(value(all.toString())).isEqualTo(all.toString());
        assertThat(write(json -> json.field("a\n\"b\"", "\u0001"))).isEqualTo("{\"a\\n\\\"b\\\"\":\"\\u0001\"}");
    }

    @Test
    void halfOfASurrogatePairBecomesAQuestionMark() throws IOException {
        assertThat(value("a\ud83cb")).isEqualTo("a?b");
    }

    @Test
    void numbersAreLiteralsUnlessJsonHasNone() {
        assertThat(write(json -> json.anyField("long", Long.MIN_VALUE)
                        .anyField("short", (short) 7)
                        .anyField("float", 0.1f)
                        .anyField("double", 2.5e-9)
                        .anyField("integer", BigInteger.TEN.pow(20))
                        .anyField("decimal", new BigDecimal("1.50"))
                        .field("nan", Double.NaN)
                        .anyField("infinite", Float.NEGATIVE_INFINITY)))
                .isEqualTo("{\"long\":-9223372036854775808,\"short\":7,\"float\":0.1,\"double\":2.5E-9,"
                        + "\"integer\":100000000000000000000,\"decimal\":1.50,\"nan\":null,\"infinite\":null}");
    }

    @Test
    void otherValuesBecomeTheirText() {
        assertThat(write(json -> json.field("time", Instant.EPOCH)
                        .anyField("map", Map.of(1, Arrays.asList("x", null)))
                        .anyField("enum", JsonToken.NOT_AVAILABLE)))
                .isEqualTo(
                        "{\"time\":\"1970-01-01T00:00:00.000Z\",\"map\":{\"1\":[\"x\",null]},\"enum\":\"NOT_AVAILABLE\"}");
    }

    @Test
    void aListThatContainsItselfEnds() {
        List<Object> list = new ArrayList<>();
        list.add(list);

        assertThat(write(json -> json.anyField("list", list))).contains("[[null]]");
    }

    @Test
    void encodedValuesStandWhereTheyAreWrittenInALongDocument() {
        String text = "ü".repeat(20_000);

        assertThat(write(json -> json.field("before", text)
                        .encodedField("encoded", "[1]".getBytes(UTF_8))
                        .field("after", text)))
                .isEqualTo("{\"before\":\"" + text + "\",\"encoded\":[1],\"after\":\"" + text + "\"}");
    }

    private static String write(JsonWriter.Part fields) {
        return new String(JsonWriter.object(fields), UTF_8);
    }

    /** Writes a text and returns what a parser reads. */
    private static String value(String text) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(JsonWriter.object(json -> json.field("text", text)))) {
            parser.nextToken();
            parser.nextToken();
            assertThat(parser.nextToken()).isEqualTo(JsonToken.VALUE_STRING);
            return parser.getText();
        }
    }
}
