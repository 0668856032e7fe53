package dev.outrigger.backup.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.TableName;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupWarningTest {

    @ParameterizedTest
    @CsvSource({
        "LARGER_THAN_VOLUME, table my orders needs a larger volume to be restored: why",
        "NO_ROOM_BESIDE, table my orders cannot be restored beside itself: why",
        "HARD_LINKS, table my orders has hard links that a restore turns into copies: why"
    })
    void theReleasedWordsAreWrittenAndDecoded(BackupWarning.Kind kind, String released) {
        assertThat(BackupWarning.decode(released))
                .isEqualTo(new BackupWarning(kind, Optional.of("my orders"), released))
                .isEqualTo(kind.about(new TableName("my orders"), "why"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "table orders is empty", "the file cannot be restored beside itself: why"})
    void otherTextsAreAboutNoTable(String text) {
        assertThat(BackupWarning.decode(text)).isEqualTo(BackupWarning.of(text));
    }
}
