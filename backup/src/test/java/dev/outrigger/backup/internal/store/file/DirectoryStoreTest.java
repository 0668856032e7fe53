package dev.outrigger.backup.internal.store.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LocationNotAllowedException;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.UndeletableFiles;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest extends ObjectStoreContract {

    private static final ObjectName NAME = new ObjectName("b1-cluster-metadata.json");
    private static final byte[] HELLO = "hello".getBytes(UTF_8);

    @TempDir
    private Path temporary;

    private Path root;
    private Path directory;

    @BeforeEach
    void makeRoot() throws IOException {
        root = temporary.toRealPath();
        directory = root.resolve("node/backups");
    }

    @Override
    protected ObjectStore open() throws IOException {
        Path real = temporary.toRealPath();
        return new DirectoryStore(
                (FileLocation) Location.parse(real + "/node/backups"),
                AllowedLocations.of(List.of(Location.parse(real.toString()))));
    }

    /** Returns a store that sees the file of another machine only after it has revalidated the directory. */
    private ObjectStore withStaleCache() throws IOException {
        Path file = Files.createDirectories(directory).resolve(NAME.value());
        Files.deleteIfExists(file);
        File atServer = Files.write(root.resolve("at-server"), HELLO).toFile();
        FileLocation location = (FileLocation) Location.parse(directory.toString());
        return new DirectoryStore(
                location,
                AllowedLocations.of(List.of(location)),
                new HardLinks(true),
                new FileSystemCalls() {
                    @Override
                    public void revalidate(Path any) {
                        assertThat(atServer.renameTo(file.toFile())).isTrue();
                    }
                },
                () -> {});
    }

    @Test
    void aQuickLookupSeesTheSameAsARequest() throws IOException {
        try (ObjectStore store = open()) {
            assertThat(store.quickLookup().apply(NAME)).isEmpty();
            store.putIfAbsent(NAME, HELLO);
            Path file = directory.resolve(NAME.value());
            Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(17, 5_000_000)));

            assertThat(store.quickLookup().apply(NAME))
                    .isEqualTo(store.stat(NAME))
                    .hasValueSatisfying(found -> assertThat(found.version()).matches("5-17\\.005000000-\\w+"));
            Files.delete(file);
            assertThat(store.quickLookup().apply(NAME)).isEmpty();
        }
    }

    @Test
    void eachLookupSeesWhatAnotherMachineHasWritten() throws IOException {
        assertThat(withStaleCache().stat(NAME)).isPresent();
        assertThat(withStaleCache().modifiedAt(NAME)).isPresent();
        try (InputStream content = withStaleCache().read(NAME).orElseThrow()) {
            assertThat(content).hasBinaryContent(HELLO);
        }
        withStaleCache().delete(NAME);
        assertThat(root.resolve("at-server")).doesNotExist();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void readingCreatesNoDirectory() throws IOException {
        store().list("", "", 1);
        store().stat(NAME);
        store().removeUnfinished("", false);
        store().delete(NAME);
        assertThat(root).isEmptyDirectory();
    }

    @Test
    @NeedsUnix("file modes")
    void filesAndDirectoriesAreForTheirOwnerOnly() throws IOException {
        store().putIfAbsent(NAME, HELLO);
        assertThat(mode(root.resolve("node"))).isEqualTo("rwx------");
        assertThat(mode(directory)).isEqualTo("rwx------");
        assertThat(mode(directory.resolve(NAME.value()))).isEqualTo("rw-------");
    }

    @Test
    void anUnfinishedObjectIsAHiddenFileWithItsNameInTheFileName() throws IOException {
        try (ObjectSink sink = store().create(NAME, MAX_BYTES)) {
            sink.write(HELLO);
            assertThat(files())
                    .singleElement()
                    .asString()
                    .matches("\\.b1-cluster-metadata\\.json\\.[0-9a-f]{16}\\.part");
            sink.commit();
            assertThat(files()).containsExactly(NAME.value());
        }
    }

    @Test
    void theSecondWriterOfANameFailsEvenIfItsTemporaryFileIsGone() throws IOException {
        try (ObjectSink second = store().create(NAME, MAX_BYTES)) {
            second.write(HELLO);
            store().putIfAbsent(NAME, HELLO);
            assertThat(store().removeUnfinished(NAME.value(), false)).isOne();
            assertThatThrownBy(second::commit).isInstanceOf(ObjectExistsException.class);
        }
        assertThat(files()).containsExactly(NAME.value());
    }

    @Test
    void anObjectStaysIfAnotherProcessRemovesItsTemporaryNameFirst() throws IOException {
        assertThat(LinkedObject.write(true, false)).isEqualTo(new LinkedObject(true, true));
    }

    @Test
    @NeedsUnix("forcing a directory to the disk")
    void anObjectThatOthersCanSeeStaysIfItsWriteFails() throws IOException {
        assertThat(LinkedObject.write(false, true)).isEqualTo(new LinkedObject(true, false));
    }

    @Test
    void otherFilesAreNeitherListedNorRemoved() throws IOException {
        store().putIfAbsent(NAME, HELLO);
        Files.createFile(directory.resolve(".hidden"));
        Files.createFile(directory.resolve(".b1-cluster-metadata.json.part"));
        Files.createFile(directory.resolve("with space"));
        Files.createDirectory(directory.resolve("lost+found"));
        assertThat(store().list("", "", 10)).extracting(StoredObject::name).containsExactly(NAME);
        assertThat(store().removeUnfinished("", false)).isZero();
        assertThat(files()).hasSize(5);
    }

    @Test
    @NeedsUnix("deleting an open file")
    void aProbeRemovesTheLeftoversOfAnEarlierProbeOfItsOwner() throws Exception {
        ObjectName left = new StoreProbe(store(), "node-1").newName();
        ObjectName anothers = new StoreProbe(store(), "node-2").newName();
        write(left, HELLO);
        write(anothers, HELLO);
        TemporaryFile.create(directory, left, FileSystemCalls.SYSTEM); // not closed
        store().probe("node-1");
        assertThat(store().stat(left)).isEmpty();
        assertThat(store().stat(anothers)).isPresent();
        assertThat(files()).containsExactly(anothers.value());
    }

    @Test
    void aLeftoverThatCannotBeDeletedFailsNoProbe() throws Exception {
        ObjectName left = new StoreProbe(store(), "node-1").newName();
        write(left, HELLO);
        try (UndeletableFiles undeletable = new UndeletableFiles(directory)) {
            undeletable.protect(directory.resolve(left.value()));
            undeletable.write(TemporaryFile.newPath(directory, left));

            store().probe("node-1");

            assertThat(files()).hasSize(2);
        }
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkIsNotAnObjectAndIsNotFollowed() throws IOException {
        Path secret = Files.writeString(root.resolve("secret"), "not to be read");
        store().probe("node-1");
        Path link = Files.createSymbolicLink(directory.resolve(NAME.value()), secret);
        assertThat(store().stat(NAME)).isEmpty();
        assertThat(store().read(NAME)).isEmpty();
        assertThat(store().list("", "", 10)).isEmpty();
        assertThatThrownBy(() -> store().putIfAbsent(NAME, HELLO)).isInstanceOf(ObjectExistsException.class);
        store().delete(NAME);
        assertThat(link).isSymbolicLink();

        store().replace(NAME, HELLO);
        assertThat(link).isRegularFile().hasContent("hello");
        assertThat(secret).hasContent("not to be read");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkWithoutATargetOccupiesItsName() throws IOException {
        store().probe("node-1");
        Files.createSymbolicLink(directory.resolve(NAME.value()), root.resolve("nothing"));
        assertThatThrownBy(() -> store().putIfAbsent(NAME, HELLO)).isInstanceOf(ObjectExistsException.class);
        assertThat(root.resolve("nothing")).doesNotExist();
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkThatReplacesTheDirectoryIsRefusedAtTheNextUse(@TempDir Path elsewhere) throws IOException {
        store().putIfAbsent(NAME, HELLO);
        Files.move(directory, root.resolve("moved"));
        Files.createSymbolicLink(directory, elsewhere.toRealPath());
        ObjectName another = new ObjectName("another");
        assertThatThrownBy(() -> store().putIfAbsent(another, HELLO)).isInstanceOf(LocationNotAllowedException.class);
        assertThatThrownBy(() -> store().replace(another, HELLO)).isInstanceOf(LocationNotAllowedException.class);
        assertThatThrownBy(() -> store().read(NAME)).isInstanceOf(LocationNotAllowedException.class);
        assertThatThrownBy(() -> store().list("", "", 1)).isInstanceOf(LocationNotAllowedException.class);
        assertThatThrownBy(() -> store().delete(NAME)).isInstanceOf(LocationNotAllowedException.class);
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsAnError() throws IOException {
        Files.createDirectory(root.resolve("node"));
        Files.createFile(directory);
        assertThatThrownBy(() -> store().putIfAbsent(NAME, HELLO)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store().list("", "", 1)).isInstanceOf(IOException.class);
    }

    @Test
    void aFileThatShrinksWhileItIsReadFailsTheReader() throws IOException {
        store().putIfAbsent(NAME, content(100_000));
        try (InputStream in = store().read(NAME).orElseThrow()) {
            in.readNBytes(10);
            Files.write(directory.resolve(NAME.value()), HELLO, StandardOpenOption.TRUNCATE_EXISTING);
            assertThatThrownBy(in::readAllBytes)
                    .isInstanceOf(EOFException.class)
                    .hasMessageStartingWith("object: b1-cluster-metadata.json ended ")
                    .hasMessageEndingWith(" bytes before its length of 100000");
        }
    }

    @Test
    @NeedsUnix("inodes")
    void aFileThatIsChangedOrReplacedHasAnotherVersion() throws IOException {
        StoredObject before = store().putIfAbsent(NAME, HELLO);
        Path file = directory.resolve(NAME.value());
        Path copy = Files.copy(file, root.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.delete(file);
        Files.createFile(root.resolve("takes-the-inode"));
        Files.move(copy, file);
        assertThat(store().stat(NAME).orElseThrow().version()).isNotEqualTo(before.version());
    }

    @Test
    @NeedsUnix("symbolic links")
    void aFailureNamesItsPathAsTheLocationSpellsIt() throws IOException {
        Path real = Files.createDirectory(root.resolve("real")).toRealPath();
        Path link = Files.createSymbolicLink(root.resolve("link"), real);
        FileLocation at = (FileLocation) Location.parse(link.toString());
        String temporary = real + "/.b1.json.0123456789abcdef.part";

        assertThat(DiskErrors.translate(new AccessDeniedException(real + "/b1.json"), DiskErrors.Access.READ, at))
                .hasMessage("Cannot read " + link + "/b1.json: permission is denied. " + IoCause.DENIED.remedy()
                        + (System.getProperty("user.name").equals("?")
                                ? ""
                                : " That user is " + System.getProperty("user.name") + "."));
        assertThat(DiskErrors.translate(
                        new AccessDeniedException(real + "/" + StoreProbe.PREFIX + "1"), DiskErrors.Access.READ, at))
                .hasMessageStartingWith("Cannot read " + link + ": ");
        assertThat(DiskErrors.translate(new AccessDeniedException(real.toString()), DiskErrors.Access.READ, at))
                .hasMessageContaining(link + ": permission is denied.");
        assertThat(DiskErrors.translate(new AccessDeniedException(temporary), DiskErrors.Access.WRITE, at))
                .hasMessageContaining(link + ": permission is denied.");
        assertThat(DiskErrors.translate(
                        new FileSystemException(temporary, null, "Input/output error"), DiskErrors.Access.WRITE, at))
                .hasMessageContaining(link + "/b1.json: the disk reports an I/O error.");
    }

    @Test
    void onlyOneOfTwoProcessesCanWriteAName() throws Exception {
        int names = 200;
        List<Process> processes = new ArrayList<>();
        for (String writer : List.of("one", "two")) {
            processes.add(ChildJvm.of(RacingWriter.class, root, writer, names)
                    .processBuilder()
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }
        List<String> won = new ArrayList<>();
        for (Process process : processes) {
            assertThat(process.inputReader().readLine()).isEqualTo("ready");
        }
        for (Process process : processes) {
            process.getOutputStream().close();
        }
        for (Process process : processes) {
            won.addAll(process.inputReader().lines().toList());
            assertThat(process.waitFor()).isZero();
        }
        assertThat(won).hasSize(names).doesNotHaveDuplicates();
        assertThat(files()).hasSize(names).containsExactlyInAnyOrderElementsOf(won);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
