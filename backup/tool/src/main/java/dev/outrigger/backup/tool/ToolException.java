package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.NodePhrase;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.s3.MalformedAwsSettingsException;
import dev.outrigger.backup.internal.store.s3.S3Reasons;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Ends a command with an exit code, and a message that has cause and remedy. Unchecked, so that it passes through the library's readers. */
final class ToolException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The settings of a node for which the tool has an option of the same name, the more important one first. */
    private enum StoreSetting {
        ENDPOINT(
                "s3-endpoint",
                "Without --s3-endpoint, the address comes from AWS_ENDPOINT_URL, the profile or OUTRIGGER_S3_ENDPOINT."),
        REGION(
                "s3-region",
                "The region comes from --s3-region or AWS_REGION, or from the profile or OUTRIGGER_S3_REGION.");

        /** Matches the name as a word of its own, whatever the punctuation around it, but not within a host name or a path. */
        private final Pattern word;

        private final String sources;

        StoreSetting(String name, String sources) {
            this.word = Pattern.compile("(?<![^\\s(])" + name + "(?=[,.:;)]*(\\s|$))");
            this.sources = sources;
        }
    }

    private final ExitCode code;

    ToolException(ExitCode code, String message) {
        this(code, message, null);
    }

    ToolException(ExitCode code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Converts any failure to an exit code and a message for the operator. */
    static ToolException of(Throwable failure) {
        if (failure instanceof ToolException known) {
            return known;
        }
        if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
            return new ToolException(ExitCode.FAILED, "There is not enough memory. Give java more with -Xmx.", failure);
        }
        if (failure instanceof MalformedAwsSettingsException malformed) {
            return new ToolException(ExitCode.USAGE, reword(malformed.reason()), failure);
        }
        if (failure instanceof StoreException store) {
            return new ToolException(ExitCode.STORE, describe(store), failure);
        }
        return new ToolException(
                ExitCode.FAILED,
                failure instanceof IOException io
                        ? explain("The tool has failed", io)
                        : "The tool has failed unexpectedly. Run it again with --verbose, and report what that prints.",
                failure);
    }

    /** Describes a failure of the directory of {@code --to}. */
    static ToolException unwritable(Path directory, IOException failure, String remedy) {
        return new ToolException(
                ExitCode.TARGET,
                Sentences.join(
                        explain(
                                "Cannot write to " + PathArguments.show(directory) + " (--to)"
                                        + (failure instanceof FileSystemException failed && failed.getFile() != null
                                                ? ", at " + failed.getFile()
                                                : ""),
                                failure),
                        remedy,
                        "That says nothing about the backup."),
                failure);
    }

    static String describe(StoreException failure) {
        return reword(
                failure instanceof ArchivedObjectsException archived ? archived.describeAll() : failure.describe());
    }

    /** Adapts a store's message to the tool. Such messages refer to a node's settings and log, whereas the tool has options. */
    static String reword(String message) {
        String text = NodePhrase.forTool(S3Reasons.forTool(message));
        String hint = "";
        for (StoreSetting setting : StoreSetting.values()) {
            Matcher mention = setting.word.matcher(text);
            if (hint.isEmpty() && mention.find()) {
                hint = " " + setting.sources;
            }
            text = mention.replaceAll("--$0");
        }
        return text + hint;
    }

    /** Returns cause and remedy. The tool has no log, so for an unknown cause it says what a node would log. */
    static String explain(String what, IOException failure) {
        IoCause cause = IoCause.of(failure);
        return cause == IoCause.UNKNOWN
                ? Sentences.join(what + ": " + reason(failure), "Correct that; --verbose shows more.")
                : cause.explain(what);
    }

    /** Returns what the library or the operating system says, without a path. */
    static String reason(IOException failure) {
        String reason = failure instanceof FileSystemException system ? system.getReason() : failure.getMessage();
        return reason == null ? IoCause.UNKNOWN.clause() : reason;
    }

    ExitCode code() {
        return code;
    }
}
