package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ProjectFiles;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each percentage in the README has a comment that names a row of the benchmarks, and is that row's ratio. */
@Tag("documents")
class BenchmarkFiguresTest {

    private static final Pattern PERCENTAGE = Pattern.compile("(\\d+)%(?:<!--(.+?)-->)?");

    @Test
    void eachPercentageOfTheReadmeIsARatioOfTheBenchmarks() {
        String readme = ManualTest.read(ProjectFiles.file("README.md"));

        assertThat(PERCENTAGE.matcher(readme).results()).isNotEmpty().allSatisfy(figure -> {
            assertThat(ratiosOf(figure.group(2)))
                    .as("the ratio of the row that %s names", figure.group())
                    .containsExactly(new BigDecimal(figure.group(1)).movePointLeft(2));
        });
    }

    private static List<BigDecimal> ratiosOf(String measurement) {
        return ManualTest.read(ProjectFiles.file("examples/benchmarks/README.md"))
                .lines()
                .filter(row -> row.startsWith("| " + measurement + " |"))
                .map(row -> new BigDecimal(row.replaceFirst(".*\\| \\**([\\d.]+)[^|]*\\|$", "$1")))
                .toList();
    }
}
