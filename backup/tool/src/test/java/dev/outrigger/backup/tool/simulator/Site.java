package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A location, whose volume can be unmounted. The nodes then see the bare mount point, which keeps what they write there. */
final class Site {

    private static final Pattern HOLD = Pattern.compile("([^~]+)~hold~([0-9]+)(?:~([0-9]+))?");

    final Path directory;
    boolean isMounted = true;

    private final InstantSource clock;
    private final LocationHistory ofVolume = new LocationHistory();
    private final LocationHistory ofMountPoint = new LocationHistory();

    /** When each manifest was stored, on the volume and on the bare mount point. */
    private final Map<String, Instant> stored = new ConcurrentHashMap<>();

    Site(Path directory, InstantSource clock) throws IOException {
        this.clock = clock;
        this.directory = Files.createDirectories(directory);
        Files.createDirectories(other(false));
    }

    String url() {
        return "file://" + directory;
    }

    LocationHistory history() {
        return history(isMounted);
    }

    LocationHistory history(boolean onVolume) {
        return onVolume ? ofVolume : ofMountPoint;
    }

    void toggleMount() throws IOException {
        Files.move(directory, other(isMounted));
        isMounted = !isMounted;
        Files.move(other(isMounted), directory);
    }

    private Path other(boolean mounted) {
        return directory.resolveSibling(directory.getFileName() + (mounted ? ".volume" : ".bare"));
    }

    Path manifest(String id) {
        return directory.resolve(new BackupNames(new BackupId(id)).manifest().value());
    }

    /** Returns when a manifest was first seen, which is in the step that has written it. */
    Instant storedAt(String manifest) {
        return stored.computeIfAbsent(isMounted + "/" + manifest, any -> clock.instant());
    }

    /** Returns a store that dates manifests by the simulated clock, since a directory has the real one. So do the stores that it returns. */
    ObjectStore withClock(ObjectStore store) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("modifiedAt")
                    && arguments[0] instanceof ObjectName name
                    && BackupNames.idOfManifest(name).isPresent()) {
                return store.modifiedAt(name).map(real -> storedAt(name.value()));
            }
            try {
                Object result = method.invoke(store, arguments);
                return result instanceof ObjectStore view ? withClock(view) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (ObjectStore)
                Proxy.newProxyInstance(ObjectStore.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
    }

    /** Writes what releases before 0.8.0 wrote for a replacement notice. */
    void addHold(long sequence) throws IOException {
        Files.createFile(directory.resolve(
                new HoldName(World.WRITER, sequence, Optional.empty()).file().value()));
    }

    List<HoldName> holds() throws IOException {
        return FileTree.list(directory).stream()
                .map(file -> HOLD.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(hold -> new HoldName(
                        hold.group(1),
                        Long.parseLong(hold.group(2)),
                        Optional.ofNullable(hold.group(3)).map(Long::parseLong)))
                .toList();
    }

    /** Returns those of some backups that have passed a verification. */
    List<Backup> verified(List<Backup> backups) throws IOException {
        List<String> names = FileTree.list(directory).stream()
                .map(file -> file.getFileName().toString())
                .toList();
        return backups.stream()
                .filter(backup -> names.stream().anyMatch(name -> name.startsWith(backup.id + "-cluster-verified")))
                .toList();
    }

    /** Returns the manifests of the backups that exist, by id. */
    Map<String, JsonObject> backups() throws IOException {
        Map<String, JsonObject> backups = new TreeMap<>();
        for (Path file : FileTree.list(directory)) {
            String name = file.getFileName().toString();
            if (!name.startsWith(".")
                    && BackupNames.idOfManifest(new ObjectName(name)).isPresent()) {
                JsonObject manifest = JsonReader.object(Files.readAllBytes(file));
                if (Set.of("completed", "partial").contains(manifest.string("status"))) {
                    backups.put(manifest.string("backup_id"), manifest);
                }
            }
        }
        return backups;
    }

    @Override
    public String toString() {
        return directory.getFileName().toString();
    }
}
