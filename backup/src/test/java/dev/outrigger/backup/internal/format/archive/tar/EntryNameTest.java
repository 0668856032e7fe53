package dev.outrigger.backup.internal.format.archive.tar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryNameTest {

    private static final List<String> NAMES = List.of(
            "a", "ab", "b", "a/b", "a-b", "B", "z", "é", "ｚ", "\ue000", "🌱", "🌱a", "🌲", "a🌱", "a\uffee", "文件");

    @Test
    void namesAreSortedByTheirBytes() {
        for (String one : NAMES) {
            for (String other : NAMES) {
                assertThat(Integer.signum(new EntryName(one).compareTo(new EntryName(other))))
                        .as("%s and %s", one, other)
                        .isEqualTo(Integer.signum(Arrays.compareUnsigned(one.getBytes(UTF_8), other.getBytes(UTF_8))));
            }
        }
    }
}
