package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ApproximateSetTest {

    private final ApproximateSet names = new ApproximateSet(1);

    @Test
    void halfAMillionNamesAreKnownExactly() {
        add(500_000);
        assertThat(contained("name-", 500_000)).isEqualTo(500_000);
        assertThat(contained("other-", 500_000)).isZero();
    }

    @Test
    void ofMoreNamesAPartIsKnown() {
        add(3_000_000);
        assertThat(contained("name-", 3_000_000)).isEqualTo(3_000_000);
        assertThat(contained("other-", 80_000)).isBetween(69_000L, 71_000L); // All but one in eight.
    }

    @Test
    void anotherSeedKnowsAnotherPart() {
        add(3_000_000);
        ApproximateSet second = new ApproximateSet(2);
        IntStream.range(0, 3_000_000).forEach(i -> second.add("name-" + i));
        long unknown = IntStream.range(0, 80_000)
                .filter(i -> names.mayContain("other-" + i) && second.mayContain("other-" + i))
                .count();
        assertThat(unknown).isBetween(60_000L, 62_500L); // Seven eighths of seven eighths.
    }

    private void add(int count) {
        IntStream.range(0, count).forEach(i -> names.add("name-" + i));
    }

    private long contained(String prefix, int count) {
        return IntStream.range(0, count)
                .filter(i -> names.mayContain(prefix + i))
                .count();
    }
}
