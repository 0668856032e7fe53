package dev.outrigger.backup.internal.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.json.JsonReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreSchemaTest {

    @Test
    void aResponseWithoutRoomForAllTablesIsDescribed() {
        byte[] response = new TableResults(List.of(), "triggered", 1).encode(json -> {}, json -> {});

        assertThat(RestoreRoutes.OUTCOME.keywords().get("properties"))
                .asString()
                .contains(JsonReader.object(response).names());
    }
}
