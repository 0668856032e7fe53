package dev.outrigger.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DetailSanitizerTest {

    @Test
    void subclassesOfBigNumbersAreCopiedIntoThePlainClasses() {
        Map<String, Number> details = Map.of("integer", new BigInteger("-12") {}, "decimal", new BigDecimal("1.50") {});

        var copy = new DetailSanitizer().sanitize(details);

        assertThat(copy.get("integer")).isExactlyInstanceOf(BigInteger.class).hasToString("-12");
        assertThat(copy.get("decimal")).isExactlyInstanceOf(BigDecimal.class).hasToString("1.50");
    }
}
