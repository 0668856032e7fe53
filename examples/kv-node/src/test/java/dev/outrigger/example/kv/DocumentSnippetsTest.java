package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles the Java snippets of the README, of the pages in {@code docs}, and of the start page of the Javadoc: whole source files. Those of
 * {@code hosts.md} are parts of the programs in {@code examples/hosts}, which have class paths of their own. {@code examples/log-store} has a
 * test for its snippet.
 */
@Tag("documents")
class DocumentSnippetsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Path HOSTS = Path.of("docs/hosts.md");
    private static final Pattern SNIPPET =
            Pattern.compile("^(?:```java|<pre>\\{@code)\\n(.*?)^(?:```|}</pre>)$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern CLASS =
            Pattern.compile("^(?:public )?(?:final )?(?:class|record) (\\w+)", Pattern.MULTILINE);

    @ParameterizedTest
    @MethodSource("snippets")
    void theSnippetCompiles(Snippet snippet, @TempDir Path classes) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        List<String> options = List.of(
                "-d",
                classes.toString(),
                "-classpath",
                System.getProperty("java.class.path"),
                "-proc:none",
                "-Xlint:all");
        boolean compiled = compiler.getTask(messages, null, null, options, null, List.of(snippet.source()))
                .call();
        assertThat(compiled).as("%s: %s", snippet, messages).isTrue();
    }

    @ParameterizedTest
    @MethodSource("hostSnippets")
    void theSnippetIsPartOfAHostProgram(String code) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("examples/hosts"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".java")).map(DocumentSnippetsTest::read))
                    .anyMatch(source -> source.contains(code) || source.contains(indented(code)));
        }
    }

    private static String indented(String code) {
        return code.replaceAll("(?m)^(?=.)", "    ");
    }

    static Stream<String> hostSnippets() {
        return Stream.concat(
                        snippetsOf(ROOT.resolve(HOSTS)),
                        snippetsOf(ROOT.resolve("docs/directories.md")).filter(Snippet::isRecipe))
                .map(Snippet::code);
    }

    static Stream<Snippet> snippets() throws IOException {
        try (Stream<Path> pages = Files.list(ROOT.resolve("docs"))) {
            List<Path> documents = Stream.concat(Stream.of(ROOT.resolve("README.md")), pages.sorted())
                    .filter(page -> page.toString().matches(".*\\.(md|html)") && !page.endsWith(HOSTS))
                    .toList();
            return documents.stream()
                    .flatMap(DocumentSnippetsTest::snippetsOf)
                    .filter(snippet ->
                            !snippet.isRecipe() && !snippet.className().equals("LogStoreSidecar"));
        }
    }

    private static Stream<Snippet> snippetsOf(Path document) {
        return SNIPPET.matcher(read(document))
                .results()
                .map(match -> new Snippet(document.getFileName().toString(), match.group(1)));
    }

    private static String read(Path document) {
        try {
            return Files.readString(document);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record Snippet(String document, String code) {

        /** Tells whether it is a method of the test with real storage engines. */
        boolean isRecipe() {
            return code.startsWith("static DirectoryTablesBuilder ");
        }

        String className() {
            Matcher declaration = CLASS.matcher(code);
            assertThat(declaration.find()).as("a class in: %s", code).isTrue();
            return declaration.group(1);
        }

        JavaFileObject source() {
            return new SimpleJavaFileObject(
                    URI.create("string:///" + className() + ".java"), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return code;
                }
            };
        }

        @Override
        public String toString() {
            return document + ", " + className();
        }
    }
}
