package dev.outrigger.backup.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestorePathMapperTest {

    @ParameterizedTest
    @ValueSource(strings = {"C:/a", "C:a", "a/12:00", "a?", "a./b", "a ", "nul", "a/Aux.log", "COM1/a", "a\\b"})
    void windowsWouldRefuseOrMisreadTheseNames(String name) {
        assertThat(RestorePathMapper.isValidOnWindows(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"000001.sst", ".hidden/a b", "null", "config/a.con", "com10", "jürgen"})
    void windowsTakesUsualNames(String name) {
        assertThat(RestorePathMapper.isValidOnWindows(name)).isTrue();
    }
}
