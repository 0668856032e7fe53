package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each block of Java in the documents is a source file that compiles, or an extract of a program in {@code examples}. Other tests run the examples of
 * the guides.
 */
@Tag("documents")
class DocumentSnippetsTest {

    private static final Path ROOT = ProjectFiles.file("");

    /** These pages need Micrometer, so {@code examples/hosts/registries} and {@code examples/deploy} compile them. */
    private static final List<String> WITH_MICROMETER =
            List.of("docs/guides/metrics.md", "docs/tutorials/kubernetes.md");

    @ParameterizedTest
    @MethodSource("pagesWithSourceFiles")
    void theSourceFilesOfAPageCompile(String page, @TempDir Path classes) throws IOException {
        PageExample.compile(program(page), classes).close();
        assertThat(classes).isNotEmptyDirectory();
    }

    @Test
    void eachOtherBlockIsAnExtractOfAnExample() throws IOException {
        for (String page : pages()) {
            for (String block : PageExample.blocks(page)) {
                assertThat(PageExample.isSourceFile(block) || exampleWith(block).isPresent())
                        .as("%s: no example has %s", page, block)
                        .isTrue();
            }
        }
    }

    /** Returns the source file of an example that contains a block. */
    static Optional<String> exampleWith(String block) {
        String extract = withoutIndentation(block);
        return ManualTest.files().stream()
                .filter(file -> file.startsWith(ROOT.resolve("examples"))
                        && !file.startsWith(ReleaseSample.RELEASES)
                        && file.toString().endsWith(".java"))
                .map(ManualTest::read)
                .filter(code -> withoutIndentation(code).contains(extract))
                .findFirst();
    }

    static List<String> pagesWithSourceFiles() throws IOException {
        List<String> pages = new ArrayList<>();
        for (String page : pages()) {
            if (!WITH_MICROMETER.contains(page) && !sourceFiles(page).isEmpty()) {
                pages.add(page);
            }
        }
        return pages;
    }

    /** Returns the source files that the reader of a page has. */
    static List<String> program(String page) throws IOException {
        List<String> files = new ArrayList<>(sourceFiles(page));
        if (page.equals("docs/tutorials/load-balancer.md")) { // Its reader begins with the program of the README.
            files.addAll(sourceFiles("README.md"));
        }
        return files;
    }

    private static List<String> sourceFiles(String page) throws IOException {
        return PageExample.blocks(page).stream()
                .filter(PageExample::isSourceFile)
                .toList();
    }

    static List<String> pages() {
        return Stream.concat(
                        Stream.of("docs/overview.html"),
                        ManualTest.pages()
                                .map(page -> ROOT.relativize(page).toString().replace('\\', '/')))
                .sorted()
                .toList();
    }

    private static String withoutIndentation(String code) {
        return code.replaceAll("(?m)^ +", "");
    }
}
