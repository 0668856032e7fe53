package dev.outrigger.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NamePrefixesTest {

    @Test
    void aNameMatchesIfItBeginsWithAnyOfThem() {
        NamePrefixes prefixes = NamePrefixes.of(List.of("b-", "a-c-", "a-", "a-c-d"));
        assertThat(prefixes.shortest()).containsExactly("a-", "b-");
        assertThat(List.of("a-", "a-b", "a-c-d-e", "a-z", "b-1")).allMatch(prefixes::match);
        assertThat(List.of("", "a", "a.", "b", "c-")).noneMatch(prefixes::match);
    }

    @Test
    void withoutPrefixesNothingMatches() {
        assertThat(NamePrefixes.of(List.of()).match("a")).isFalse();
    }
}
