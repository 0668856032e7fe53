package dev.outrigger.backup.internal.store;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedLocationsTest {

    @TempDir
    private Path temporary;

    private Path root;
    private Path outside;
    private AllowedLocations roots;

    @BeforeEach
    void makeRoot() throws IOException {
        root = Files.createDirectory(temporary.toRealPath().resolve("root"));
        outside = Files.createDirectory(temporary.toRealPath().resolve("outside"));
        roots = AllowedLocations.of(List.of(Location.parse(fileUrl(root)), Location.parse("s3://backups/prod/")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://backups/prod", "s3://backups/prod/", "s3://backups/prod/a/b"})
    void aPrefixAtOrUnderARootIsAllowed(String location) {
        assertThatCode(() -> roots.check(Location.parse(location))).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://backups",
                "s3://backups/",
                "s3://backups/production",
                "s3://backups/test",
                "s3://backups2/prod",
                "file:///etc",
                "file:///tmp",
            })
    void anythingElseIsNot(String location) {
        assertNotAllowed(location);
    }

    @Test
    @NeedsUnix("paths with slashes")
    void aRefusalNamesTheLocationAndTheRoots() {
        assertThatThrownBy(() -> roots.check(Location.parse("s3://others/x/")))
                .hasMessage(
                        "The location s3://others/x is not allowed on this node. Use a location at or under one of these: file://"
                                + root
                                + ", s3://backups/prod. To allow another one, list it together with these in the setting backup-roots, and restart the node.");
    }

    @Test
    void withoutARootNothingIsAllowed() {
        AllowedLocations none = AllowedLocations.of(List.of());
        assertThatThrownBy(() -> none.check(Location.parse("s3://backups/prod")))
                .isInstanceOf(LocationNotAllowedException.class);
        assertThatThrownBy(() -> none.check(Location.parse(root.toString())))
                .isInstanceOf(LocationNotAllowedException.class);
    }

    @Test
    void aDirectoryUnderARootNeedNotExist() throws IOException {
        assertThat(resolve(root)).isEqualTo(root);
        assertThat(resolve(root.resolve("a/b"))).isEqualTo(root.resolve("a/b"));
        assertNotAllowed(fileUrl(root) + "2");
        assertNotAllowed(fileUrl(outside) + "/a");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkThatLeavesTheRootIsRefusedAnywhereInThePath() throws IOException {
        Files.createSymbolicLink(root.resolve("out"), outside);
        Files.createSymbolicLink(root.resolve("up"), Path.of(".."));
        Files.createSymbolicLink(root.resolve("again"), root.resolve("out"));
        assertNotAllowed(fileUrl(root) + "/out");
        assertNotAllowed(fileUrl(root) + "/out/a/b");
        assertNotAllowed(fileUrl(root) + "/up");
        assertNotAllowed(fileUrl(root) + "/up/outside");
        assertNotAllowed(fileUrl(root) + "/again/a");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkWithoutATargetIsRefused() throws IOException {
        Files.createSymbolicLink(root.resolve("later"), outside.resolve("later"));
        assertNotAllowed(fileUrl(root) + "/later");
        assertNotAllowed(fileUrl(root) + "/later/a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aDirectoryThatComesAndGoesIsNotMistakenForABadLink(boolean isRoot) throws Exception {
        Path coming = root.resolve("coming");
        if (isRoot) {
            roots = AllowedLocations.of(List.of(Location.parse(fileUrl(coming))));
        }
        AtomicBoolean done = new AtomicBoolean();
        ExecutorService other = Executors.newSingleThreadExecutor();
        try {
            Future<?> making = other.submit(() -> {
                while (!done.get()) {
                    Files.createDirectory(coming);
                    Files.delete(coming);
                }
                return null;
            });
            for (int i = 0; i < 20_000; i++) {
                try {
                    assertThat(resolve(coming.resolve("a"))).isEqualTo(coming.resolve("a"));
                } catch (StoreException e) {
                    assertThat(isRoot).isTrue();
                    assertThat(e.kind()).isEqualTo(StoreException.Kind.WAIT);
                }
            }
            done.set(true);
            making.get();
        } finally {
            done.set(true);
            other.shutdownNow();
        }
    }

    @Test
    @NeedsUnix("symbolic links")
    void aCycleOfLinksIsAnError() throws IOException {
        Files.createSymbolicLink(root.resolve("a"), root.resolve("b"));
        Files.createSymbolicLink(root.resolve("b"), root.resolve("a"));
        assertThatThrownBy(() -> resolve(root.resolve("a"))).isInstanceOf(IOException.class);
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkThatStaysInsideIsFollowed() throws IOException {
        Path inside = Files.createDirectory(root.resolve("inside"));
        Files.createSymbolicLink(root.resolve("alias"), inside);
        Files.createSymbolicLink(outside.resolve("way-in"), inside);
        assertThat(resolve(root.resolve("alias/x"))).isEqualTo(inside.resolve("x"));
        assertThat(resolve(outside.resolve("way-in"))).isEqualTo(inside);
    }

    @Test
    @NeedsUnix("symbolic links")
    void aRootMayBeALinkItself() throws IOException {
        Path alias = Files.createSymbolicLink(temporary.resolve("alias"), root);
        AllowedLocations byAlias = AllowedLocations.of(List.of(Location.parse(alias.toString())));
        assertThat(byAlias.resolve((FileLocation) Location.parse(alias + "/a"))).isEqualTo(root.resolve("a"));
        assertThat(byAlias.resolve((FileLocation) Location.parse(root + "/a"))).isEqualTo(root.resolve("a"));
    }

    @Test
    @NeedsUnix("symbolic links")
    void aRootThatLinksToAMissingDiskIsAnOutage() throws IOException {
        Files.delete(root);
        Files.createSymbolicLink(root, outside.resolve("unmounted"));

        assertThatThrownBy(() -> resolve(root.resolve("a")))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.WAIT));
    }

    @Test
    void aMissingRootIsAnErrorOfTheHost() throws IOException {
        Files.delete(root);
        assertThatThrownBy(() -> resolve(root.resolve("a")))
                .isNotInstanceOf(LocationNotAllowedException.class)
                .hasMessageStartingWith("The directory " + root)
                .extracting(failure -> ((StoreException) failure).reason())
                .isEqualTo("The directory " + root
                        + " for backups does not exist or cannot be entered. Mount its disk, create it"
                        + " or check its permissions: the node does not create it.");
        assertNotAllowed(fileUrl(outside));
    }

    private Path resolve(Path directory) throws IOException {
        return roots.resolve((FileLocation) Location.parse(directory.toString()));
    }

    private void assertNotAllowed(String location) {
        assertThatThrownBy(() -> roots.check(Location.parse(location))).isInstanceOf(LocationNotAllowedException.class);
    }
}
