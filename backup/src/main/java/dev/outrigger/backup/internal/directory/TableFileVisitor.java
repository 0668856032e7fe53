package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Visits the files of a table that the host has not excluded. Does not follow symbolic links. Used by one thread, once. */
abstract class TableFileVisitor extends SimpleFileVisitor<Path> {

    final FileNamesText excludedNames = new FileNamesText();

    /** The directories in which nothing was visited. */
    final List<String> emptyDirectories = new ArrayList<>();

    private final Path table;
    private final DirectorySettings settings;
    private final Predicate<String> excluded;
    private boolean isEmpty;

    TableFileVisitor(Path table, DirectorySettings settings) {
        this(table, settings, settings.excluded);
    }

    /** @param excluded takes the place of the host's setting */
    TableFileVisitor(Path table, DirectorySettings settings, Predicate<String> excluded) {
        this.table = table;
        this.excluded = excluded;
        this.settings = settings;
    }

    /** @param name the path within the table, with {@code /} as the separator */
    abstract void visit(String name, Path file, BasicFileAttributes attributes) throws IOException;

    /** Called for a directory before its content. The name of the table's own directory is empty. */
    void enter(String name, Path directory) throws IOException {}

    /** Called for a file or directory that is left out. */
    void skip(Path path) {}

    /** Called for a file or directory that cannot be read. */
    abstract void failed(String name, IOException failure) throws IOException;

    final void walk() throws IOException {
        Files.walkFileTree(table, this);
    }

    /** Returns the warning that names the excluded files. */
    final String describeExcluded(TableName name) {
        return "As the application asks with excluded(), the backup of table " + name + " leaves out " + excludedNames
                + ".";
    }

    final void requireStorable(String name, Path path, BasicFileAttributes attributes) throws TableException {
        if (!FileNamesText.isExact(table.relativize(path))) {
            throw new TableException(
                    "The name of the file " + quoted(name) + " is not valid in the locale of this process. "
                            + TableException.USE_UTF_8 + ", or rename the file if its name is not UTF-8.");
        }
        if (name.indexOf('\\') >= 0) {
            throw new TableException("The file " + quoted(name)
                    + " has a backslash in its name, which backups cannot store. Rename the file. "
                    + TableException.EXCLUDE);
        }
        if (!attributes.isRegularFile()) {
            throw new TableException(
                    "The file " + quoted(name) + " is a link, a socket or a device, which backups cannot store."
                            + " Move it out of the table, or replace a link by its target. " + TableException.EXCLUDE);
        }
    }

    @Override
    public final FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        String name = nameOf(directory);
        if (isExcluded(name)) {
            skip(directory);
            return FileVisitResult.SKIP_SUBTREE;
        }
        enter(name, directory);
        isEmpty = true;
        return FileVisitResult.CONTINUE;
    }

    @Override
    public final FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        String name = nameOf(file);
        if (!name.equals(TableDirectorySwap.ORIGIN) && !isExcluded(name)) {
            isEmpty = false;
            visit(name, file, attributes);
        } else {
            skip(file);
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public final FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (!isExcluded(nameOf(file))) {
            failed(nameOf(file), failure);
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public final FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure) throws IOException {
        if (failure != null) {
            failed(nameOf(directory), failure);
        } else if (isEmpty && !directory.equals(table)) {
            visitEmpty(directory);
        }
        isEmpty = false;
        return FileVisitResult.CONTINUE;
    }

    private void visitEmpty(Path directory) throws IOException {
        if (FileNamesText.isExact(table.relativize(directory))) {
            emptyDirectories.add(nameOf(directory));
        } else {
            visit(nameOf(directory), directory, Files.readAttributes(directory, BasicFileAttributes.class));
        }
    }

    private boolean isExcluded(String name) {
        if (settings.isForeign(name)) {
            return true;
        }
        boolean isExcluded = !name.isEmpty() && excluded.test(name);
        if (isExcluded) {
            excludedNames.add(name);
        }
        return isExcluded;
    }

    private String nameOf(Path path) {
        return table.relativize(path).toString().replace(path.getFileSystem().getSeparator(), "/");
    }
}
