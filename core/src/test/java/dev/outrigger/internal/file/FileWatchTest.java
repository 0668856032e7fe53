package dev.outrigger.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileWatchTest {

    private static final Duration SOON = Duration.ofMillis(5);

    @TempDir
    private Path directory;

    /** On a busy machine, {@code close()} may return before the thread has ended. */
    @AfterEach
    void noThreadIsLeft() {
        await().untilAsserted(() -> assertThat(threads()).isEmpty());
    }

    private WatchedFiles<String> watched(Path... files) {
        return WatchedFiles.read("text", "text", List.of(files), contents -> {
            StringBuilder all = new StringBuilder();
            contents.forEach(content -> all.append(new String(content)).append(';'));
            return all.toString();
        });
    }

    @Test
    void aFailureNamesAllFilesUnlessItsTypeSaysThatItNamesOne() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old");

        assertThatThrownBy(() -> WatchedFiles.read("text", "text", List.of(file), contents -> {
                    throw new WatchedFiles.NamedFileException("The file a is bad.");
                }))
                .isInstanceOf(UnusableFileException.class)
                .hasMessage("The file a is bad.");
        assertThatThrownBy(() -> WatchedFiles.read("text", "text", List.of(file), contents -> {
                    throw new UnusableFileException("It is bad.");
                }))
                .hasMessage("Cannot use the text in " + file + ". It is bad.");
    }

    @Test
    void onlyAnUnknownErrorOfTheSystemIsQuoted() {
        assertThat(FileFailures.explain("Cannot read a", new IOException("odd")))
                .endsWith(" [java.io.IOException: odd]");
        assertThat(FileFailures.explain("Cannot read a", new IOException("Permission denied")))
                .doesNotContain("IOException");
    }

    @Test
    void theWatchDetectsAChange() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old");
        WatchedFiles<String> text = watched(file);
        try (FileWatch watch = new FileWatch(List.of(text), SOON)) {
            watch.start();
            Files.writeString(file, "new");
            await().untilAsserted(() -> assertThat(text.current()).isEqualTo("new;"));
        }
    }

    @Test
    void aResourceThatThrowsDoesNotPreventTheRefreshOfOthers() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old");
        WatchedFiles<String> text = watched(file);
        WatchedResource faulty = new WatchedResource() {
            @Override
            public String name() {
                return "faulty";
            }

            @Override
            public void refresh() {
                throw new AssertionError("on purpose");
            }

            @Override
            public boolean isStale() {
                return true;
            }

            @Override
            public long failures() {
                return 1;
            }
        };
        try (FileWatch watch = new FileWatch(List.of(faulty, text), SOON)) {
            watch.start();
            Files.writeString(file, "new");
            await().untilAsserted(() -> assertThat(text.current()).isEqualTo("new;"));
        }
    }

    @Test
    void thereIsNoThreadWithoutFiles() {
        try (FileWatch watch = new FileWatch(List.of(), SOON)) {
            watch.start();
            assertThat(threads()).isEmpty();
        }
    }

    @Test
    void anIntervalOfZeroIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> new FileWatch(List.of(), Duration.ZERO));
    }

    @Test
    void aChangeOfEitherFileCreatesANewValue() throws IOException {
        Path a = Files.writeString(directory.resolve("a"), "1");
        Path b = Files.writeString(directory.resolve("b"), "2");
        WatchedFiles<String> text = watched(a, b);
        Files.writeString(b, "3");
        text.refresh();
        assertThat(text.current()).isEqualTo("1;3;");
        Files.writeString(a, "13"); // Moves a character from one file to the other.
        Files.writeString(b, "");
        text.refresh();
        assertThat(text.current()).isEqualTo("13;;");
    }

    @Test
    void aFileThatIsTooLargeIsRejected() throws IOException {
        Path file = Files.write(directory.resolve("large"), new byte[1024 * 1024 + 1]);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> watched(file))
                .isInstanceOf(UnusableFileException.class)
                .withMessageContaining("larger than 1 MiB");
    }

    @Test
    void contentForWhichThereWasNoMemoryIsParsedAgain() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old");
        AtomicBoolean full = new AtomicBoolean();
        WatchedFiles<String> text = WatchedFiles.read("text", "text", List.of(file), contents -> {
            if (full.get()) {
                throw new OutOfMemoryError("on purpose");
            }
            String content = new String(contents.get(0));
            if (content.equals("bad")) {
                throw new IOException("on purpose");
            }
            return content;
        });
        Files.writeString(file, "bad");
        text.refresh();
        Files.writeString(file, "new");
        full.set(true);
        assertThatThrownBy(text::refresh).isInstanceOf(OutOfMemoryError.class);
        full.set(false);
        text.refresh();
        assertThat(text.current()).isEqualTo("new");
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter("outrigger-files"::equals)
                .toList();
    }
}
