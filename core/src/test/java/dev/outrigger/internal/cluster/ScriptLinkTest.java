package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.HealthResult;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No link of a check, of this node or of another member, is one that a browser would run. */
final class ScriptLinkTest {

    @ParameterizedTest
    @ValueSource(strings = {"javascript:void(0)", "JavaScript:void(0)", "data:text/html,x"})
    void aResultLosesAScriptAndNothingElse(String link) {
        assertThat(HealthResult.degraded("slow").withLink(URI.create(link))).isEqualTo(HealthResult.degraded("slow"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"javascript:void(0)", " \1JAVA\tscript\n:void(0)\u2028"})
    void aScriptOfAnotherMemberIsLeftOut(String link) {
        assertThat(received(link).link()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://wiki.example/javascript:x", "/runbooks/disk", "mailto:ops@example.org"})
    void otherLinksStay(String link) {
        assertThat(HealthResult.degraded("slow").withLink(URI.create(link)).link())
                .hasValue(URI.create(link));
        assertThat(received(link).link()).isEqualTo(link);
    }

    @Test
    void aLinkThatIsTooLongIsLeftOutBecauseAPartOfItLeadsElsewhere() {
        assertThat(received("https://wiki.example/" + "x".repeat(300)).link()).isEmpty();
    }

    private static MemberProblem received(String link) {
        return MemberProblem.read(JsonReader.object(JsonWriter.object(json -> json.field("reason", "check:disk")
                .field("message", "slow")
                .field("action", "")
                .field("link", link))));
    }
}
