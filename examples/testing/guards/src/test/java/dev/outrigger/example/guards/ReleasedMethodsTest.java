package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.ReleasedFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The types, methods and constants that the manual of a release since 0.8.0 names still exist. The rest of the API is free. */
@Tag("documents")
final class ReleasedMethodsTest {

    private static final ReleasedFacts METHODS = new ReleasedFacts(
            "methods.txt",
            "Programs that follow the manual use these. Keep each signature, and give a new method of an interface a default.");

    private static ApiFacts api;

    @BeforeAll
    static void readTheApi() throws IOException {
        api = new ApiFacts();
    }

    @Test
    void whatAManualHasNamedExists() throws IOException {
        Set<String> named = new TreeSet<>();
        for (String page : DocumentSnippetsTest.pages()) {
            if (page.matches("README\\.md|docs/(?!design/).*")) {
                named.addAll(api.namedBy(ProjectFiles.file(page)));
            }
        }
        METHODS.writeNext(named);

        METHODS.assertTrueOf(api.all());
    }

    @Test
    void aHostThatImplementsAnInterfaceNeedsNoNewMethod() throws IOException {
        Set<String> released = METHODS.released();

        METHODS.assertNoneBroken(api.requiredBy(released)
                .filter(method -> !released.contains(method))
                .map(method -> "new: " + method)
                .toList());
    }

    /** An interface brings the methods that a host must write. */
    @Test
    void aPageNamesAMethodWithOrWithoutItsType(@TempDir Path directory) throws IOException {
        Path page = Files.writeString(
                directory.resolve("page.md"), "Call `pauseHostCalls(false)` or `ShardRule.none()`. Read `status`.");

        assertThat(api.namedBy(page))
                .containsExactly(
                        "dev.outrigger.netty.OpsSidecarBuilder has OpsSidecarBuilder pauseHostCalls(boolean)",
                        "dev.outrigger.netty.OpsSidecarBuilder is a class",
                        "dev.outrigger.shard.ShardRule has boolean holds(ShardCounts)",
                        "dev.outrigger.shard.ShardRule has static ShardRule none()",
                        "dev.outrigger.shard.ShardRule is an interface");
    }
}
