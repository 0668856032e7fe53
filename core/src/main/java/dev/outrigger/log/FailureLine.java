package dev.outrigger.log;

import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Decides which exceptions are logged without their stack, and writes the line that takes its place. */
final class FailureLine {

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private FailureLine() {}

    /**
     * Returns the message with what the exception adds to it: the message of an {@link ExpectedFailure}, and then the root cause in brackets.
     *
     * @return empty if the exception may be a bug, whose stack is needed
     */
    static Optional<String> of(String message, Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        Throwable root = causes.get(causes.size() - 1);
        Optional<Throwable> marked =
                causes.stream().filter(ExpectedFailure.class::isInstance).findFirst();
        if (marked.isEmpty() && (!(root instanceof IOException) || causes.stream().anyMatch(FailureLine::mayBeBug))) {
            return Optional.empty();
        }
        String line = marked.map(own -> withSentence(message, textOf(own))).orElse(message);
        // Java names the file in a wrapper of the root cause.
        Throwable named = causes.stream()
                .filter(FileSystemException.class::isInstance)
                .findFirst()
                .orElse(root);
        String text = textOf(named);
        if (!(named instanceof ExpectedFailure) && (text.isEmpty() || !line.contains(text))) {
            line += " [" + named.getClass().getSimpleName() + (text.isEmpty() ? "" : ": " + text) + "]";
        }
        return Optional.of(LogText.onOneLine(line));
    }

    private static boolean mayBeBug(Throwable cause) {
        boolean onlyCarries = cause instanceof UncheckedIOException || cause instanceof CompletionException;
        return cause instanceof Error || (cause instanceof RuntimeException && !onlyCarries);
    }

    private static String withSentence(String message, String sentence) {
        return message.contains(sentence) ? message : Sentences.join(message, sentence);
    }

    private static String textOf(Throwable failure) {
        return Objects.requireNonNullElse(failure.getMessage(), "");
    }
}
