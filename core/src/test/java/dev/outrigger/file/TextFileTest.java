package dev.outrigger.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.text.SavedAs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TextFileTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void theTextIsTheSameHoweverItWasSaved(SavedAs form) throws IOException {
        Path file = form.write(directory.resolve("text"), "# grün \ufffd \n\n🌱\n");

        assertThat(TextFile.read(file)).isEqualTo("# grün \ufffd \n\n🌱");
    }

    @Test
    void anotherEncodingIsRefusedWithFileAndLineButNoText() throws IOException {
        Path file = Files.writeString(directory.resolve("text"), "\ngrün\n", ISO_8859_1);

        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage(file + ", line 2: The line has bytes of another encoding."
                        + " Save the file as UTF-8, or as UTF-16 with a byte order mark.");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> TextFile.read(directory.resolve("none")))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContainingAll("none", "it does not exist");
    }
}
