package dev.outrigger.internal.runtime;

import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Decides which exceptions are logged without their stack, and writes the line that takes its place. */
final class FailureLine {

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    /** The text of an exception may quote a whole answer of a server. */
    private static final int MAX_TEXT_CHARS = 2_000;

    /** Not a constant, since a host may relocate the library. */
    private static final String LIBRARY = FailureLine.class.getPackageName().replaceFirst("internal\\.runtime$", "");

    private FailureLine() {}

    /**
     * Returns the message with what the exception adds to it: our own explanation, and then the root cause in brackets.
     *
     * @return empty if the exception may be a bug or is the host's own, so that its stack is needed
     */
    static Optional<String> of(String message, Throwable failure) {
        List<Throwable> causes = causes(failure);
        if (!isExpected(causes) || suppressesSurprise(causes)) {
            return Optional.empty();
        }
        String line = causes.stream()
                .filter(ExpectedFailure.class::isInstance)
                .findFirst()
                .or(() -> causes.stream().filter(FailureLine::explainsItsCause).findFirst())
                .map(FailureLine::textOf)
                .filter(sentence -> !message.contains(sentence))
                .map(sentence -> Sentences.join(message, shortened(sentence)))
                .orElse(message);
        // Java names the file in a wrapper of the root cause.
        Throwable named = causes.stream()
                .filter(FileSystemException.class::isInstance)
                .findFirst()
                .orElse(causes.get(causes.size() - 1));
        return Optional.of(LogText.onOneLine(line + inBrackets(named, line)));
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }

    private static boolean isExpected(List<Throwable> causes) {
        return causes.stream().anyMatch(ExpectedFailure.class::isInstance)
                || (causes.get(causes.size() - 1) instanceof IOException
                        && causes.stream().noneMatch(cause -> mayBeBug(cause) || isOfHost(cause)));
    }

    private static boolean mayBeBug(Throwable cause) {
        return cause instanceof Error || (cause instanceof RuntimeException && !onlyCarries(cause));
    }

    private static boolean onlyCarries(Throwable cause) {
        return cause instanceof UncheckedIOException || cause instanceof CompletionException;
    }

    /** An error of a disk or a connection is not the host's own, even if its code meets it. */
    private static boolean isOfHost(Throwable cause) {
        StackTraceElement[] frames = cause.getStackTrace();
        int first = 0;
        while (first < frames.length && isOfJava(frames[first])) {
            first++;
        }
        if (first == frames.length || isOfLibrary(frames[first]) || onlyCarries(cause)) {
            return false;
        }
        return first == 0 || IoCause.of(cause) == IoCause.UNKNOWN;
    }

    private static boolean isOfJava(StackTraceElement frame) {
        String module = String.valueOf(frame.getModuleName());
        return module.startsWith("java.") || module.startsWith("jdk.");
    }

    private static boolean isOfLibrary(StackTraceElement frame) {
        return frame.getClassName().startsWith(LIBRARY);
    }

    /** Only the stack shows a cleanup that has failed. Below our own exception, a client suppresses its earlier attempts. */
    private static boolean suppressesSurprise(List<Throwable> causes) {
        for (Throwable cause : causes) {
            if (Arrays.stream(cause.getSuppressed()).anyMatch(FailureLine::isSurprise)) {
                return true;
            } else if (cause instanceof ExpectedFailure) {
                break;
            }
        }
        return false;
    }

    /** The first failure of parallel work stops the rest. */
    private static boolean isSurprise(Throwable suppressed) {
        boolean stopped = suppressed instanceof InterruptedException || suppressed instanceof CancellationException;
        return !stopped && !isExpected(causes(suppressed));
    }

    /** A wrapper without a message of its own repeats its cause. */
    private static boolean explainsItsCause(Throwable wrapper) {
        Throwable cause = wrapper.getCause();
        return cause != null
                && !(wrapper instanceof FileSystemException)
                && Arrays.stream(wrapper.getStackTrace()).limit(1).anyMatch(FailureLine::isOfLibrary)
                && !textOf(wrapper).startsWith(cause.getClass().getName());
    }

    /** Returns what the line does not say yet. */
    private static String inBrackets(Throwable named, String line) {
        String type = named.getClass().getSimpleName();
        String text = textOf(named);
        if (named instanceof ExpectedFailure) {
            return "";
        } else if (!line.contains(text)) {
            return " [" + type + ": " + shortened(text) + "]";
        }
        // The text of many errors of files is only the path. Their type says what is wrong.
        boolean onlyPath = named instanceof FileSystemException system && system.getReason() == null;
        boolean lacksCause = text.isEmpty()
                || (onlyPath
                        && (IoCause.of(named) == IoCause.UNKNOWN
                                || !line.contains(IoCause.of(named).clause())));
        return lacksCause ? " [" + type + "]" : "";
    }

    private static String shortened(String text) {
        return Excerpt.of(text, MAX_TEXT_CHARS);
    }

    private static String textOf(Throwable failure) {
        try {
            return Objects.requireNonNullElse(failure.getMessage(), "");
        } catch (RuntimeException e) { // A faulty exception must not cost the line.
            return "";
        }
    }
}
