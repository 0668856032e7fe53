package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Turns what the engine has written into a snapshot. Used by one thread, once. */
final class CheckpointSnapshotBuilder {

    private final DirectorySettings settings;
    private final LiveTable table;
    private final CheckpointDirectory directory;
    private final LiveTableFiles live;
    private final CheckpointLinks links;
    private final List<String> warnings = new ArrayList<>();
    private final List<HardLinkFinder.Candidate> linkedFiles = new ArrayList<>();

    /** @param stale the linked files that changed after the last snapshot */
    CheckpointSnapshotBuilder(
            DirectorySettings settings,
            LiveTable table,
            CheckpointDirectory directory,
            LiveTableFiles live,
            FileCopier copier,
            ChangedLinkedFiles stale) {
        this.settings = settings;
        this.table = table;
        this.directory = directory;
        this.live = live;
        this.links = new CheckpointLinks(settings, table, directory, copier, stale);
    }

    /** Removes the excluded files and replaces unsafe links, so that the fingerprint can open the copy and sees what a restore will. */
    void prepare() throws IOException {
        Listing listing = read();
        for (Path excluded : listing.excludedPaths) {
            try {
                directory.removeFromCopy(excluded);
            } catch (IOException e) {
                // No listing has the file. But a fingerprint would count it, and each test restore would then fail.
                if (settings.fingerprint.isPresent()) {
                    throw e;
                }
            }
        }
        if (!listing.excludedNames.isEmpty()) {
            warnings.add(listing.describeExcluded(table.name));
        }
        live.findMoved(listing.files.stream().map(Entry::name).toList()).ifPresent(this::warnOfMoved);
        boolean hasOwnLinks = table.openSnapshots.get() > 0;
        List<LiveFile> linked = new ArrayList<>();
        for (Entry entry : listing.files) {
            UnixFileAttributes unix =
                    entry.unix().filter(found -> found.names() > 1).orElse(null);
            if (unix != null) {
                LiveFile file = LiveFile.of(entry.name(), entry.attributes(), true);
                linked.add(file);
                if (file.bytes() > 0) {
                    linkedFiles.add(new HardLinkFinder.Candidate(file.name(), unix.identity(), file.bytes()));
                }
                if (!live.hasFile(unix.identity()) || (unix.names() > 2 && !hasOwnLinks)) {
                    table.hasAliases = true; // The engine may have locked it under a name outside the table.
                }
            }
        }
        links.secure(linked);
    }

    /** Warns of a file that the checkpoint has in another directory. This is no failure, since the open action may import it from there. */
    private void warnOfMoved(String name) {
        warnings.add("The checkpoint of table " + table.name + " has " + quoted(name) + " in another directory."
                + " After a restore, the engine may not find that file, and start without some or all of its data."
                + " The application's developer must let the checkpoint action write each file to the path"
                + " that it has within the table.");
    }

    /** Builds the snapshot. Lists the files again, since a fingerprint that opens the copy with the engine may have changed them. */
    DirectorySnapshot list(Optional<String> fingerprint) throws IOException {
        Listing listing = read();
        List<ShardFile> files = new ArrayList<>();
        for (Entry entry : listing.files) {
            files.add(shardFile(entry));
        }
        TableDescription description = listing.modes.describe(table.name, listing.emptyDirectories, warnings::add);
        return new DirectorySnapshot(table, directory.root, description, files, linkedFiles, fingerprint, warnings);
    }

    private ShardFile shardFile(Entry entry) throws StaleSnapshotException {
        Optional<CheckpointLinks.Link> link = links.find(entry.name(), entry.attributes());
        LiveFile file = link.map(CheckpointLinks.Link::file)
                .orElseGet(() -> LiveFile.of(entry.name(), entry.attributes(), false));
        if (file.bytes() == 0) { // It may be a lock file. Opening and closing it would release the lock.
            return new ShardFile(file.name(), 0, InputStream::nullInputStream);
        }
        // The lambda captures local variables, so that an open snapshot does not keep this object in memory.
        OptionalLong ends = link.isPresent() ? OptionalLong.of(link.get().ends()) : OptionalLong.empty();
        LiveTable owner = table;
        Path copy = directory.copy;
        ShardFile.Opener opener = link.isPresent() && isLive(file) && settings.isImmutable(file.name())
                ? new ImmutableLink(owner, file, copy, ImmutableLink.BY_NAME, ends)
                : () -> new SnapshotInputStream(owner, file, copy.resolve(file.name()), ends);
        return new ShardFile(file.name(), file.bytes(), opener);
    }

    /** Tells whether a file is a hard link to a live file. The link count cannot tell, since the engine may also link its own copies. */
    private boolean isLive(LiveFile file) {
        Object identity = file.identity();
        return identity != null && live.hasFile(identity);
    }

    private Listing read() throws IOException {
        if (Files.notExists(directory.copy, NOFOLLOW_LINKS)) {
            throw nothing("nothing");
        }
        if (!Files.isDirectory(directory.copy, NOFOLLOW_LINKS)) {
            throw nothing("a file or a symbolic link instead of a directory");
        }
        Listing listing = new Listing();
        listing.walk();
        if (listing.files.isEmpty()) {
            throw nothing(listing.excludedNames.isEmpty() ? "no file" : "only excluded files");
        }
        if (live.bytes() > 0
                && listing.files.stream().allMatch(entry -> entry.attributes().size() == 0)) {
            throw nothing("only empty files");
        }
        return listing;
    }

    private static TableException nothing(String written) {
        return new TableException("The application's checkpoint action has written " + written
                + ". Its developer must make it create the directory that it gets, and write the files of"
                + " the table into it before it returns.");
    }

    /** @param unix empty if the file system has no modes */
    private record Entry(String name, BasicFileAttributes attributes, Optional<UnixFileAttributes> unix) {}

    private final class Listing extends TableFileVisitor {

        final List<Entry> files = new ArrayList<>();
        final List<Path> excludedPaths = new ArrayList<>();
        final SnapshotModes modes = new SnapshotModes();

        Listing() {
            super(directory.copy, settings);
        }

        @Override
        void enter(String name, Path path) throws IOException {
            unixOf(name, path)
                    .ifPresent(found -> modes.addDirectory(
                            name, live.modelOf(name, found), live.directory().orElseThrow()));
        }

        @Override
        void visit(String name, Path path, BasicFileAttributes attributes) throws IOException {
            requireStorable(name, path, attributes);
            Optional<UnixFileAttributes> unix = unixOf(name, path);
            unix.ifPresent(found -> modes.addFile(
                    name, live.modelOf(name, found), live.directory().orElseThrow()));
            files.add(new Entry(name, attributes, unix));
        }

        @Override
        void skip(Path path) {
            excludedPaths.add(path);
        }

        private Optional<UnixFileAttributes> unixOf(String name, Path path) throws IOException {
            try {
                return UnixFileAttributes.read(path);
            } catch (IOException e) {
                throw unreadable(name, e);
            }
        }

        @Override
        void failed(String name, IOException failure) throws IOException {
            throw unreadable(name, failure);
        }

        private TableException unreadable(String name, IOException failure) {
            IoCause cause = IoCause.of(failure);
            boolean isOfAction = cause == IoCause.DENIED || cause == IoCause.MISSING;
            return new TableException(
                    "Cannot read the file " + quoted(name.isEmpty() ? "." : name) + " of the checkpoint: "
                            + cause.clause() + ". "
                            + (isOfAction
                                    ? "The application's developer must make the checkpoint action leave a complete copy that"
                                            + " the process may read."
                                    : cause.remedy()),
                    failure);
        }
    }
}
