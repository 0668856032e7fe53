package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hashes of Python's hashlib with 1,300,000, 600,000 and 210,000 rounds. */
@Tag("slow")
final class ExporterRoundsTest {

    @ParameterizedTest
    @CsvSource({
        "PBKDF2WithHmacSHA1, bd6266150443af93627b68babe8c1f17",
        "PBKDF2WithHmacSHA256, 6768f6df6582cf3f0f5248127e68bf32",
        "PBKDF2WithHmacSHA512, bfb308116a9be4b15effab87e8669981"
    })
    void theDefaultRoundsAreThoseOfTheExporter(String algorithm, String hash) {
        String keys = "algorithm: " + algorithm + ", salt: sél, passwordHash: " + hash;
        assertThat(ExporterPasswordTest.read(keys).isRight()).accepts("pä55");
    }
}
