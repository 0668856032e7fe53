package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LogTextTest {

    @Test
    void anOrdinaryTextIsNotChanged() {
        assertThat(LogText.sanitize("orders/2026 ü")).isEqualTo("orders/2026 ü");
    }

    @Test
    void charactersThatEndALineOrAQuotedValueAreReplaced() {
        assertThat(LogText.sanitize("a\r\nb\tc\u0000d\u001b[2Je\u0085f\u2028g\u2029h\"i"))
                .isEqualTo("a__b_c_d_[2Je_f_g_h_i");
    }

    @Test
    void aLongTextIsTruncated() {
        assertThat(LogText.sanitize("x".repeat(300))).isEqualTo("x".repeat(256) + "…");
    }

    @Test
    void charactersThatReorderOrHideTextAreReplaced() {
        String name = "a" + Character.toString(0x202e) + "b\u200bc" + Character.toString(0xe0041);

        assertThat(LogText.sanitize(name)).isEqualTo("a_b_c_");
        assertThat(LogText.onOneLine(name)).isEqualTo("a_b_c_");
        assertThat(LogText.onOneLine(new Exception(name))).hasMessageEndingWith("a_b_c_");
    }
}
