package dev.outrigger.example.kv;

import static dev.outrigger.testing.Systems.fileUrl;

import dev.outrigger.testing.Systems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Backups in a directory. */
record DirectoryLocation(Path directory) implements BackupLocation {

    @Override
    public String url() {
        return fileUrl(directory);
    }

    @Override
    public List<String> machineOptions() {
        return List.of();
    }

    @Override
    public List<String> nodeOptions() {
        return List.of("--backup-root=" + directory);
    }

    @Override
    public SortedSet<String> names() {
        if (Files.notExists(directory)) {
            return new TreeSet<>();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            SortedSet<String> names = new TreeSet<>();
            files.filter(file -> !file.equals(directory))
                    .forEach(file -> names.add(Systems.withSlashes(directory.relativize(file))));
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> pieces() {
        return Stream.ofNullable(directory.resolve(PIECES).toFile().list())
                .flatMap(Stream::of)
                .map(name -> PIECES + name)
                .filter(BackupLocation::isPiece)
                .toList();
    }

    @Override
    public boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    @Override
    public byte[] read(String name) {
        try {
            return Files.readAllBytes(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a file. */
    void remove(String name) {
        try {
            Files.delete(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns 0: an unfinished file in a directory has a name. */
    @Override
    public int openUploads() {
        return 0;
    }

    @Override
    public void close() {}
}
