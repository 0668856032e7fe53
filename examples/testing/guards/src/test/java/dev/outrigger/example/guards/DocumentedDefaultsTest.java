package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Javadoc of a setter is the only place that gives its default, so it must be true. */
@Tag("documents")
class DocumentedDefaultsTest {

    static Collection<String> types() {
        return BuilderDefaults.fresh().keySet();
    }

    @Test
    void eachPublicBuilderIsChecked() throws IOException {
        List<String> builders = LibrarySources.exportedTypes().stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Arrays.stream(type.getClasses())))
                .filter(type -> type.getSimpleName().matches(".*(Builder|Options)"))
                .map(BuilderDefaults::nameOf)
                .toList();
        assertThat(builders).isNotEmpty().isSubsetOf(types());
    }

    @ParameterizedTest
    @MethodSource("types")
    void eachSetterGivesTheDefaultOfANewInstance(String type) throws Exception {
        Class<?> builder = BuilderDefaults.fresh().get(type).getClass();
        String source = Files.readString(LibrarySources.fileOf(builder));
        SoftAssertions softly = new SoftAssertions();
        for (String setter :
                BuilderDefaults.setters(builder).map(Method::getName).distinct().toList()) {
            Object actual = BuilderDefaults.of(BuilderDefaults.fresh().get(type), setter);
            if (BuilderDefaults.OBVIOUS.contains(actual)) {
                continue;
            }
            String javadoc = javadocOf(setter, source);
            softly.assertThat(javadoc).as("%s.%s", type, setter).containsIgnoringCase("default");
            if (isFigure(setter, actual)) {
                softly.assertThat(LibraryValues.FIGURE
                                .matcher(javadoc)
                                .results()
                                .map(figure -> LibraryValues.parsed(figure.group())))
                        .as("the figures in the Javadoc of %s.%s", type, setter)
                        .contains(actual);
            }
        }
        softly.assertAll();
    }

    /** Zero is written as "none", and the number of parallel shards depends on the machine. */
    private static boolean isFigure(String setter, Object value) {
        return !setter.equals("parallelShards")
                && (value instanceof Duration || (value instanceof Long number && number > 0));
    }

    /** Returns the comments of all overloads as one line. */
    private static String javadocOf(String setter, String source) {
        return Pattern.compile("(?s)\\*/\\s*(?:@\\w+\\s+)*public [\\w.]+ " + setter + "\\(\\s*[^)]")
                .matcher(source)
                .results()
                .map(method -> source.substring(source.lastIndexOf("/**", method.start()), method.start()))
                .collect(Collectors.joining(" "))
                .replaceAll("\\s*\n\\s*\\*\\s*", " ");
    }
}
