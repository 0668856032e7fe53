package dev.outrigger.backup.internal.store.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/**
 * A process that races another one for the names 0, 1, 2, … It starts when its standard input ends, and prints the names that it has
 * written.
 */
final class RacingWriter {

    private RacingWriter() {}

    public static void main(String[] arguments) throws IOException {
        String root = arguments[0];
        FileLocation location = (FileLocation) Location.parse(root + "/node/backups");
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
        try (ObjectStore store = new DirectoryStore(location, AllowedLocations.of(List.of(Location.parse(root))))) {
            out.println("ready");
            System.in.readAllBytes();
            for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
                tryPut(store, new ObjectName("object-" + i), arguments[1].getBytes(UTF_8), out);
            }
        }
    }

    private static void tryPut(ObjectStore store, ObjectName name, byte[] content, PrintStream out) throws IOException {
        try {
            store.putIfAbsent(name, content);
            out.println(name);
        } catch (ObjectExistsException e) {
            // The other process was faster.
        }
    }
}
