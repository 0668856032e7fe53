package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"orders-3", "[logs-2026.12.17][0]", "a \"b\" \\ c", "größe", "注文-3", "\ud83d\ude80-1"})
    void aPrintableNameStaysAsItIs(String name) {
        assertThat(ShardNameCheck.validOrNone(name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a\nb", "\u0000", "a\u007f", "ü\n", "a\u0085b", "a\u2028b", "a\u2029b", "a\ud83d", "\ude80\ud83d"
            })
    void aNameThatDoesNotPrintInOneLineIsIgnored(String name) {
        assertThat(ShardNameCheck.validOrNone(name)).isEmpty();
    }

    @Test
    void aNameHasAtMost256Characters() {
        assertThat(ShardNameCheck.validOrNone("a".repeat(256))).hasSize(256);
        assertThat(ShardNameCheck.validOrNone("a".repeat(257))).isEmpty();
    }

    @Test
    void anAbsentNameIsEmpty() {
        assertThat(ShardNameCheck.validOrNone(null)).isEmpty();
        assertThat(ShardNameCheck.validOrNone("")).isEmpty();
    }

    @Test
    void messagesHaveTheNameBehindTheId() {
        assertThat(ShardNameCheck.describe(7, "orders-3")).isEqualTo("7 (orders-3)");
        assertThat(ShardNameCheck.describe(7, ShardNameCheck.NONE)).isEqualTo("7");
    }
}
