package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error of a store can be reworded without a change of the tool. */
class ToolExceptionTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Check s3-endpoint.",
                "Check s3-endpoint, and the proxy.",
                "Check the address (s3-endpoint).",
                "Correct s3-endpoint: it needs a port.",
                "s3-endpoint names another store."
            })
    void theNameOfASettingBecomesAnOptionAnywhereInASentence(String remedy) {
        assertThat(ToolException.reword(remedy))
                .startsWith(remedy.replace("s3-endpoint", "--s3-endpoint"))
                .contains("AWS_ENDPOINT_URL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Cannot connect to http://s3-endpoint:9000.",
                "Cannot resolve s3-endpoint.example.",
                "Cannot read /backups/s3-region.",
                "Give --s3-endpoint."
            })
    void aHostAPathOrAnOptionThatContainsSuchANameStays(String message) {
        assertThat(ToolException.reword(message)).isEqualTo(message);
    }
}
