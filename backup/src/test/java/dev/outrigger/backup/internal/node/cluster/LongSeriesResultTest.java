package dev.outrigger.backup.internal.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.Seeds;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member can report its shards at the end of the longest series. */
class LongSeriesResultTest {

    @ParameterizedTest
    @ValueSource(ints = {100, 250, 1_000})
    void theRunsOfOneRequestLeaveHalfOfItsResultToTheRest(int length) {
        String run = PieceGroupId.create(Seeds.newRandom()).value();
        List<String> runs = Collections.nCopies(length * ShardAssignments.shardsPerRequest(length), run);

        assertThat(JsonWriter.object(json -> json.strings("runs", runs)).length).isLessThan(TaskResult.MAX_BYTES / 2);
    }
}
