package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What becomes of an object in a real directory if its writer is disturbed after the link, when others can see the object.
 *
 * @param exists whether the object is there after the write
 * @param isAcknowledged whether the write has returned
 */
public record LinkedObject(boolean exists, boolean isAcknowledged) {

    private static final ObjectName NAME = new ObjectName("b1-cluster-metadata.json");

    /**
     * Writes an object to a new directory.
     *
     * @param collected whether a garbage collection removes the temporary name
     * @param failing whether the directory cannot be forced to the disk
     */
    public static LinkedObject write(boolean collected, boolean failing) throws IOException {
        Path directory = TestFiles.directoryInMemory("link").toRealPath();
        FileLocation location = (FileLocation) Location.parse(directory.toString());
        Path target = directory.resolve(NAME.value());
        TemporaryFile file = TemporaryFile.create(directory, NAME, new FileSystemCalls() {
            @Override
            public void link(Path link, Path existing) throws IOException {
                Files.createLink(link, existing);
                if (collected) {
                    collect(location);
                }
                if (failing) {
                    Thread.currentThread().interrupt(); // Closes the channel of the directory.
                }
            }
        });
        try {
            boolean isAcknowledged =
                    commit(new DirectorySink(NAME, location, target, file, new HardLinks(true), RequestRepeater.NONE));
            return new LinkedObject(Files.exists(target), isAcknowledged);
        } finally {
            TestFiles.remove(directory);
        }
    }

    private static void collect(FileLocation location) {
        try {
            new DirectoryStore(location, AllowedLocations.of(List.of(location))).removeUnfinished(NAME.value(), false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean commit(ObjectSink sink) {
        try (sink) {
            sink.commit();
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            Thread.interrupted();
        }
    }
}
