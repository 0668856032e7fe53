package dev.outrigger.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.text.SavedAs;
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
        Path file = form.write(directory.resolve("text"), "# grün \n\n🌱\n");

        assertThat(TextFile.read(file)).isEqualTo("# grün \n\n🌱");
    }

    @Test
    void anotherEncodingIsRefusedWithFileAndLineButNoText() throws IOException {
        Path file = Files.writeString(directory.resolve("text"), "\ngrün\n", ISO_8859_1);

        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage(file + ", line 2: The line has bytes of another encoding, such as UTF-16 or Latin-1."
                        + " Save the file as UTF-8.");
    }

    @Test
    void aFileMayFillItsLimitButNotExceedIt() throws IOException {
        Path file = Files.writeString(directory.resolve("text"), "x".repeat(1 << 20));
        assertThat(TextFile.read(file)).hasSize(1 << 20);

        Files.writeString(file, "x".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("Cannot read " + file + ": it is larger than 1 MiB. Check that it is the right file.");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> TextFile.read(directory.resolve("none")))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContainingAll("none", "it does not exist");
    }
}
