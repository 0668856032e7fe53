package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows all links of the project's documents, and checks that the index of the manual is complete. */
@Tag("documents")
class ManualTest {

    private static final Path ROOT = ProjectFiles.file("");
    private static final Path MANUAL = ROOT.resolve("docs");
    private static final List<Path> FILES = findFiles();
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^):]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern MENTION = Pattern.compile("docs/(?<![\\w/]docs/)[\\w/-]+\\.md(#[\\w-]+)?");

    @Test
    void eachLinkLeadsToAFileAndItsHeading() {
        assertThat(pages().flatMap(page -> links(page)
                        .filter(link -> !exists(page, link))
                        .map(link -> ROOT.relativize(page) + ": " + link)))
                .isEmpty();
    }

    @Test
    void eachPageThatCodeOrAnAlertNamesExists() {
        assertThat(FILES.stream()
                        .filter(file -> file.toString()
                                .matches(".*(\\.(java|js|html|sh|ya?ml|json|xml|conf|cfg|service)|/run)"))
                        .flatMap(file -> MENTION.matcher(read(file))
                                .results()
                                .filter(mention -> !exists(ROOT.resolve("README.md"), mention.group()))
                                .map(mention -> ROOT.relativize(file) + ": " + mention.group())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http.md",
                "http.md#load-balancers-kubernetes-and-prometheus",
                "operations/disaster-recovery.md",
                "reference/backup-tool.md",
                "reference/settings.md",
                "troubleshooting.md#datanodedown",
                "troubleshooting.md#datanodemissing",
                "troubleshooting.md#metricslost",
                "troubleshooting.md#datanodenotready",
                "troubleshooting.md#datanoderefusestraffic",
                "troubleshooting.md#shardsunavailable",
                "troubleshooting.md#shardrecoverystalled",
                "troubleshooting.md#redundancylost",
                "troubleshooting.md#checkfailing",
                "troubleshooting.md#certificateexpires",
                "troubleshooting.md#backuptooold",
                "troubleshooting.md#backupdamaged",
                "troubleshooting.md#backupnotproven"
            })
    void aLinkThatAReleasePrintsOrShipsStillWorks(String link) {
        assertThat(exists(MANUAL.resolve("README.md"), link)).isTrue();
    }

    @Test
    void theIndexListsEachPage() {
        List<String> listed = links(MANUAL.resolve("README.md")).toList();
        assertThat(pages().filter(page -> page.startsWith(MANUAL))
                        .map(page -> MANUAL.relativize(page).toString().replace('\\', '/'))
                        .filter(page -> !listed.contains(page)))
                .containsExactlyInAnyOrder("README.md", "http.md"); // The second only leads to other pages.
    }

    @Test
    void eachGuideBeginsWithAnExample() {
        assertThat(guides().filter(guide -> read(guide).lines().limit(10).noneMatch(line -> line.startsWith("```"))))
                .isEmpty();
    }

    /** Released names, which keep these words, are set as code. The changelog names the old words on purpose. */
    @ParameterizedTest
    @ValueSource(strings = {"rehears", "proof", "gc\\b", "sweep", "whole backup", "replacement note\\b", "closer\\b"})
    void noPageUsesAWordThatTheGlossaryReplaces(String word) {
        Pattern replaced = Pattern.compile("(?i)\\b" + word);
        assertThat(pages().filter(page -> page.startsWith(MANUAL) || page.equals(ROOT.resolve("README.md")))
                        .filter(page -> replaced.matcher(words(page)).find()))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a|the|its) holds?\\b", "adopt", "marker", "tombstone", "lineage", "present data"})
    void onlyTheDesignPagesUseAWordOfTheProtocol(String word) {
        Pattern ofProtocol = Pattern.compile("(?i)\\b" + word);
        assertThat(pages().filter(page -> page.startsWith(MANUAL) && !page.startsWith(MANUAL.resolve("design")))
                        .filter(page -> ofProtocol.matcher(words(page)).find()))
                .isEmpty();
    }

    private static boolean exists(Path page, String link) {
        String[] fileAndAnchor = link.split("#", 2);
        Path target = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
        return Files.exists(target)
                && (fileAndAnchor.length == 1 || anchors(target).contains(fileAndAnchor[1]));
    }

    /** Returns the anchors that GitHub makes of the headings. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose(page)).results().forEach(heading -> {
            String anchor = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\d_ -]", "")
                    .replace(' ', '-');
            String unique = anchor;
            for (int repeated = 1; !anchors.add(unique); repeated++) {
                unique = anchor + "-" + repeated;
            }
        });
        return anchors;
    }

    private static Stream<String> links(Path page) {
        return LINK.matcher(prose(page)).results().map(link -> link.group(1));
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(read(page)).replaceAll("");
    }

    /** Returns the text without code, comments and the targets of links. */
    private static String words(Path page) {
        return prose(page).replaceAll("(?m)^ {4}.*|`[^`\\n]*`|<!--.*?-->|\\]\\([^)]*\\)", "");
    }

    private static Stream<Path> guides() {
        return pages().filter(page -> page.startsWith(MANUAL.resolve("guides")));
    }

    static Stream<Path> pages() {
        return FILES.stream().filter(file -> file.toString().endsWith(".md"));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lists the files of the project, without those that builds and editors write. */
    static List<Path> files() {
        return FILES;
    }

    private static List<Path> findFiles() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return !directory.equals(ROOT)
                                    && directory.getFileName().toString().matches("target|node_modules|\\.(?!ci$).*")
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(files);
    }
}
