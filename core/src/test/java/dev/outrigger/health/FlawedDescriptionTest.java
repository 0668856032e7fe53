package dev.outrigger.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A flaw in the description of a result or a gate changes no verdict, and costs no other part of the description. */
final class FlawedDescriptionTest {

    private static final HealthResult SLOW = HealthResult.degraded("slow");

    private final String missing = new TimeoutException().getMessage();

    @Test
    void aResultWithoutAMessageKeepsItsStatus() {
        assertThat(HealthResult.degraded(missing).status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(HealthResult.unhealthy(missing).message()).isEmpty();
    }

    @Test
    void aMissingActionOrLinkIsLeftOut() {
        assertThat(SLOW.withAction(missing).withLink(null)).isEqualTo(SLOW);
    }

    @Test
    @SuppressWarnings("NullOptional")
    void theConstructorTakesNullForAMissingPart() {
        assertThat(new HealthResult(HealthStatus.HEALTHY, null, null, null, null))
                .isEqualTo(HealthResult.healthy());
    }

    @Test
    void aDetailWithoutANameOrATextIsKept() {
        assertThat(SLOW.withDetail(missing, new Text(() -> missing)).details()).isEqualTo(Map.of("null", "null"));
    }

    @Test
    void aValueOrKeyThatThrowsCostsOnlyItself() {
        Text broken = new Text(() -> {
            throw new IllegalStateException();
        });
        String shown = "(" + Text.class.getName() + " threw java.lang.IllegalStateException)";

        assertThat(SLOW.withDetail("pools", List.of("a", broken, Map.of(broken, "b")))
                        .details())
                .containsEntry("pools", List.of("a", shown, Map.of(shown, "b")));
    }

    @Test
    void aListThatChangesWhileItIsCopiedCostsOnlyItself() {
        List<Object> peers = new ArrayList<>();
        peers.add(new Text(() -> String.valueOf(peers.add("new"))));

        assertThat(SLOW.withDetail("peers", peers).details())
                .containsEntry("peers", "(java.util.ArrayList threw java.util.ConcurrentModificationException)");
    }

    @Test
    void listsThatContainEachOtherAreCut() {
        List<Object> outer = new ArrayList<>();
        outer.add(List.of(outer));

        assertThat(SLOW.withDetail("cycle", outer).details()).containsOnlyKeys("cycle");
    }

    @Test
    void anArrayShowsItsElements() {
        assertThat(SLOW.withDetail("shards", new int[] {1, 2})
                        .withDetail("disks", new String[] {"sda"})
                        .details())
                .isEqualTo(Map.of("shards", List.of(1L, 2L), "disks", List.of("sda")));
    }

    @Test
    void aLongListDoesNotDisplaceTheDetailsAfterIt() {
        assertThat(SLOW.withDetail("many", Collections.nCopies(5_000, 1))
                        .withDetail("free", 7)
                        .details()
                        .get("free"))
                .isEqualTo(7L);
    }

    @Test
    void aListBeyondTheLimitIsOmitted() {
        List<Integer> many = Collections.nCopies(5_000, 1);

        assertThat(SLOW.withDetail("a", many).withDetail("b", many).details()).containsEntry("b", "(omitted)");
    }

    @Test
    void anArrayOfCharactersShowsOnlyItsLength() {
        assertThat(SLOW.withDetail("key", new char[3]).details()).containsEntry("key", "(array of length 3)");
    }

    @Test
    void aGateClosesWithoutAReason() {
        ReadinessGate gate = ReadinessGate.closed("recovery", missing);
        gate.progress(1, 2, missing);
        gate.open();
        gate.close(missing);

        assertThat(gate.isOpen()).isFalse();
    }

    private record Text(Supplier<String> text) {

        @Override
        public String toString() {
            return text.get();
        }
    }
}
