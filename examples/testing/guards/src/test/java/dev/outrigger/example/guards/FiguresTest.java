package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares each figure in the documents with the constant or default that the comment after it names. */
@Tag("documents")
class FiguresTest {

    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```$|`[^`\\n]*`");

    private static final Pattern COMMENT = Pattern.compile(
            "(?:(?<![\\w.,])(?<figure>" + LibraryValues.FIGURE + "))?<!-- *(?<name>[A-Z]\\w*\\.\\w[\\w.*]*) *-->");

    @Test
    void eachFigureHasTheValueThatItsCommentNames() {
        assertThat(ManualTest.pages()
                        .flatMap(page ->
                                mismatches(ManualTest.read(page)).stream().map(mismatch -> page + ": " + mismatch))
                        .collect(Collectors.joining("\n")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2\nminutes<!--HttpLimits.IDLE_TIMEOUT-->",
                "65,536 bytes<!--HttpLimits.MAX_BODY_BYTES-->",
                "10 s<!--S3Settings.Builder.connectTimeout-->",
                "1 day<!--BackupsBuilder.maxWait-->",
                "9180<!--AgentSettings.DEFAULTS.port-->",
                "an example in code: `5<!--Class.field-->`"
            })
    void aRightFigurePasses(String text) {
        assertThat(mismatches(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3 minutes<!--HttpLimits.IDLE_TIMEOUT-->",
                "0.2 minutes<!--HttpLimits.IDLE_TIMEOUT-->",
                "two minutes<!--HttpLimits.IDLE_TIMEOUT-->",
                "2 minutes<!--HttpLimits.MISSING-->",
                "11 s<!--S3Settings.Builder.connectTimeout-->",
                "10 s<!--S3Settings.Builder.missing-->",
                "2 minutes<!--Missing.timeout-->"
            })
    void eachWrongOrUnreadableFigureIsReported(String text) {
        assertThat(mismatches(text + " and " + text)).hasSize(2);
    }

    private static List<String> mismatches(String text) {
        List<String> mismatches = new ArrayList<>();
        Matcher comment = COMMENT.matcher(CODE.matcher(text).replaceAll("code"));
        while (comment.find()) {
            mismatch(comment.group("figure"), comment.group("name"))
                    .ifPresent(reason -> mismatches.add(comment.group() + ": " + reason));
        }
        return mismatches;
    }

    private static Optional<String> mismatch(String figure, String name) {
        if (figure == null) {
            return Optional.of("no figure such as 100, 5 seconds or 64 KiB stands right before the comment");
        }
        try {
            Object printed = LibraryValues.parsed(figure);
            Object actual = LibraryValues.constant(name, printed instanceof Duration);
            return printed.equals(actual) ? Optional.empty() : Optional.of("the code has " + actual);
        } catch (IOException | ReflectiveOperationException e) {
            return Optional.of(e.toString());
        }
    }
}
