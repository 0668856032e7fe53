package dev.outrigger.backup.spi;

import static dev.outrigger.backup.spi.PlanStore.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MapPlanStoreTest {

    private static final RestoreId ID = new RestoreId("r1");
    private static final byte[] CONTENT = {0, ' ', -1};

    private final ConcurrentMap<String, String> map = new ConcurrentHashMap<>();
    private final PlanStore plans = replacingWith(map::replace);

    private PlanStore replacingWith(PlanStore.Replace replace) {
        return PlanStore.ofMap(map.entrySet(), Map.Entry::getKey, map::get, map::putIfAbsent, replace, map::remove);
    }

    /** Returns a store in which another member acts right before the first replacement. */
    private PlanStore overtakenBy(ThrowingConsumer<PlanStore> other) {
        List<ThrowingConsumer<PlanStore>> pending = new ArrayList<>(List.of(other));
        return replacingWith((key, expected, value) -> {
            if (!pending.isEmpty()) {
                pending.removeFirst().accept(plans);
            }
            return map.replace(key, expected, value);
        });
    }

    @Test
    void onlyTheExpectedVersionIsReplaced() throws IOException {
        assertThat(plans.write(ID, 1, CONTENT)).isEmpty();
        assertThat(plans.write(ID, ABSENT, new byte[0])).hasValue(1);
        assertThat(plans.write(ID, ABSENT, CONTENT)).isEmpty();
        assertThat(plans.write(ID, 1, CONTENT)).hasValue(2);
        assertThat(map).isEqualTo(Map.of("r1", "2 ACD/"));
        assertThat(plans.list())
                .singleElement()
                .satisfies(plan -> assertThat(plan.content()).isEqualTo(CONTENT));
        plans.remove(ID);
        assertThat(plans.read(ID)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {ABSENT, 1})
    void ofTwoWritesWithEqualContentOnlyOneSucceeds(long version) throws IOException {
        if (version != ABSENT) {
            plans.write(ID, ABSENT, CONTENT);
        }
        OptionalLong overtaken = overtakenBy(
                        other -> assertThat(other.write(ID, version, CONTENT)).hasValue(version + 1))
                .write(ID, version, CONTENT);
        assertThat(overtaken).isEmpty();
    }

    @Test
    void aRemovalOfNothingFailsNoFirstWrite() throws IOException {
        assertThat(overtakenBy(other -> other.remove(ID)).write(ID, ABSENT, CONTENT))
                .hasValue(1);
    }

    @Test
    void aFailedFirstWriteIsAnIoExceptionAndLeavesNoPlan() throws IOException {
        PlanStore failing = replacingWith((_, _, _) -> {
            throw new IllegalStateException("the cluster is inactive");
        });
        assertThatIOException()
                .isThrownBy(() -> failing.write(ID, ABSENT, CONTENT))
                .withCauseInstanceOf(IllegalStateException.class);
        assertThat(plans.list()).isEmpty();
        assertThat(plans.write(ID, ABSENT, CONTENT)).hasValue(1);
    }

    @Test
    void aMapThatNeverReplacesCausesNoEndlessLoop() {
        assertThatIOException()
                .isThrownBy(() -> replacingWith((_, _, _) -> false).write(ID, ABSENT, CONTENT));
    }

    @Test
    void aForeignValueIsAnIoException() {
        map.put("r1", "foreign");
        assertThatIOException().isThrownBy(plans::list);
    }
}
