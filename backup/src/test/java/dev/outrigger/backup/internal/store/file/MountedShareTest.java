package dev.outrigger.backup.internal.store.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories on file systems that lack an operation, or fail in one. */
class MountedShareTest {

    private static final ObjectName NAME = new ObjectName("b1-cluster-metadata.json");
    private static final ObjectName OTHER = new ObjectName("b2-cluster-metadata.json");
    private static final byte[] OURS = "ours".getBytes(UTF_8);
    private static final String IO_ERROR = "Input/output error";
    private static final String UNSUPPORTED = "Operation not supported";

    private final Share share = new Share();
    private Path directory;

    /** Fails each operation with the text of the system in its field, unless that is empty. */
    private static final class Share implements FileSystemCalls {

        String link = "";
        String rename = "";
        String overwrite = "";
        String afterRename = "";
        String force = "";
        String revalidate = "";
        boolean fuse;
        boolean rclone;
        int failingLinks = Integer.MAX_VALUE;
        int links;

        private static void fail(String reason, Path file) throws IOException {
            if (!reason.isEmpty()) {
                throw new FileSystemException(file.toString(), null, reason);
            }
        }

        @Override
        public void link(Path name, Path existing) throws IOException {
            links++;
            if (links <= failingLinks && Files.exists(existing)) {
                fail(link, name);
            }
            SYSTEM.link(name, existing);
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            fail(rename, to);
            fail(Files.exists(to) ? overwrite : "", to);
            SYSTEM.rename(from, to);
            fail(afterRename, to);
        }

        @Override
        public void forceDirectory(Path directory) throws IOException {
            fail(force, directory);
        }

        @Override
        public void revalidate(Path directory) throws IOException {
            fail(revalidate, directory);
        }

        @Override
        public boolean isFuse(Path directory) {
            return fuse;
        }

        @Override
        public boolean isRclone(Path directory) {
            return rclone;
        }
    }

    @BeforeEach
    void resolve(@TempDir Path temporary) throws IOException {
        directory = temporary.toRealPath();
    }

    private ObjectStore open(boolean linksRequired) {
        FileLocation location = (FileLocation) Location.parse(directory.toUri().toString());
        return new DirectoryStore(
                location, AllowedLocations.of(List.of(location)), new HardLinks(linksRequired), share, () -> {});
    }

    @ParameterizedTest
    @CsvSource({"Operation not supported, false", "Operation not permitted, false", "Input/output error, true"})
    void withoutHardLinksADirectoryIsAStoreWithoutConditionalWrites(String reason, boolean fuse) throws IOException {
        share.link = reason;
        share.fuse = fuse;

        assertThatThrownBy(() -> open(true).probe("n"))
                .isInstanceOf(ConditionalPutUnsupportedException.class)
                .hasMessageContainingAll("has no hard links", "allow-unconditional-store");
        assertThat(open(false).probe("n")).isEqualTo(new StoreCapabilities(false, false));
        assertThat(directory).isEmptyDirectory();

        open(false).pieces().putIfAbsent(NAME, OURS);
        assertThat(directory.resolve("pieces").resolve(NAME.value())).hasBinaryContent(OURS);
    }

    @Test
    void theOverrideChangesNothingWhereLinksWork() throws IOException {
        assertThat(open(false).probe("n").conditionalPut()).isTrue();
    }

    @Test
    void withoutHardLinksANameThatWasTakenMeanwhileIsRefused() throws IOException {
        share.link = UNSUPPORTED;
        try (ObjectSink sink = open(false).create(NAME, OURS.length)) {
            sink.write(OURS);
            Files.writeString(directory.resolve(NAME.value()), "mine");

            assertThatThrownBy(sink::commit).isInstanceOf(ObjectExistsException.class);
        }
        assertThat(directory.resolve(NAME.value())).hasContent("mine");
    }

    @Test
    void withoutHardLinksAnotherInodeNumberIsNoChange() throws IOException {
        share.link = UNSUPPORTED;
        ObjectStore store = open(false);
        StoredObject written = store.putIfAbsent(NAME, OURS);
        Path file = directory.resolve(NAME.value());
        Path copy = Files.write(directory.resolve("copy"), OURS);
        Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
        Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(store.stat(NAME)).contains(written);
        assertThat(store.list("", "", 1)).containsExactly(written);

        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        assertThat(store.stat(NAME).orElseThrow()).isNotEqualTo(written);
    }

    @Test
    void onRcloneAProcessThatOnlyReadsSeesTheVersionOfTheWriter() throws IOException {
        share.link = IO_ERROR;
        share.fuse = true;
        share.rclone = true;

        StoredObject written = open(false).putIfAbsent(NAME, OURS);

        assertThat(open(true).stat(NAME)).contains(written);
    }

    @Test
    void aFuseMountWithLinksHasTheVersionsOfADisk() throws IOException {
        StoredObject written = open(true).putIfAbsent(NAME, OURS);
        share.fuse = true;

        assertThat(open(true).stat(NAME)).contains(written);
    }

    @Test
    void onlyTheFirstWriteTestsWhetherLinksAreMissing() throws IOException {
        share.link = UNSUPPORTED;
        ObjectStore store = open(false);
        store.putIfAbsent(NAME, OURS);
        share.links = 0;

        store.putIfAbsent(OTHER, OURS);

        assertThat(share.links).isOne();
    }

    @Test
    void aRenameWhoseAnswerWasLostIsRecognizedWhenItIsRepeated() throws IOException {
        share.link = UNSUPPORTED;
        share.afterRename = IO_ERROR;
        Path target = directory.resolve(NAME.value());
        HardLinks links = new HardLinks(false);
        try (TemporaryFile file = TemporaryFile.create(directory, NAME, share)) {
            file.force();
            assertThatThrownBy(() -> file.publishAs(target, links)).hasMessageContaining(IO_ERROR);

            assertThat(file.publishAs(target, links)).isTrue();
        }
    }

    @Test
    void afterAFailedRenameAnotherFileOfEqualSizeAndTimeIsNotOurs() throws IOException {
        share.link = UNSUPPORTED;
        share.rename = IO_ERROR;
        Path target = directory.resolve(NAME.value());
        HardLinks links = new HardLinks(false);
        try (TemporaryFile file = TemporaryFile.create(directory, NAME, share)) {
            file.write(OURS, 0, OURS.length);
            file.force();
            assertThatThrownBy(() -> file.publishAs(target, links)).hasMessageContaining(IO_ERROR);
            Files.setLastModifiedTime(Files.writeString(target, "mine"), Files.getLastModifiedTime(file.path()));

            assertThat(file.publishAs(target, links)).isFalse();
        }
    }

    @Test
    void anIoErrorOfADiskIsNoLackOfLinks() {
        share.link = IO_ERROR;

        assertWaitsForIoError(() -> open(false).putIfAbsent(NAME, OURS));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aSingleIoErrorOfAMountIsNoLackOfLinks() {
        share.link = IO_ERROR;
        share.fuse = true;
        share.failingLinks = 1;

        assertWaitsForIoError(() -> open(false).putIfAbsent(NAME, OURS));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anIoErrorWhereALinkHasWorkedIsNoLackOfLinks() throws IOException {
        share.fuse = true;
        ObjectStore store = open(false);
        store.putIfAbsent(OTHER, OURS);
        share.link = IO_ERROR;

        assertWaitsForIoError(() -> store.putIfAbsent(NAME, OURS));
        assertThat(store.stat(NAME)).isEmpty();
    }

    @Test
    void aDirectoryThatCannotBeSyncedFailsEachWriteAndEachRepeatedDeletion() {
        share.link = UNSUPPORTED;
        share.force = IO_ERROR;
        ObjectStore store = open(false);

        assertWaitsForIoError(() -> store.probe("n"));
        assertWaitsForIoError(() -> store.putIfAbsent(NAME, OURS));
        assertWaitsForIoError(() -> store.replace(NAME, OURS));
        assertWaitsForIoError(() -> store.delete(NAME));
        assertWaitsForIoError(() -> store.delete(NAME));
    }

    @Test
    void aNameIsNotReportedAsFreeIfTheServerCannotBeAsked() {
        share.revalidate = IO_ERROR;

        assertWaitsForIoError(() -> open(true).stat(NAME));
    }

    @ParameterizedTest
    @CsvSource({
        "Function not implemented, '', '', rename a file",
        "'', Operation not permitted, '', replace a file by renaming another",
        "'', '', Invalid argument, sync a directory"
    })
    void theProbeNamesWhatIsMissing(String rename, String overwrite, String force, String missing) {
        share.rename = rename;
        share.overwrite = overwrite;
        share.force = force;

        assertThatThrownBy(() -> open(false).probe("n"))
                .hasMessageStartingWith("The file system of " + directory + " cannot " + missing + ".")
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.isPermanent()).isTrue());
        assertThat(directory).isEmptyDirectory();
    }

    private static void assertWaitsForIoError(ThrowingCallable operation) {
        assertThatThrownBy(operation)
                .hasMessageContaining("the disk reports an I/O error")
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.isPermanent()).isFalse());
    }
}
