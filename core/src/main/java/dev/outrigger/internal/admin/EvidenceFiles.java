package dev.outrigger.internal.admin;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which evidence stays. An <em>incident</em> is a series of failures with less than an hour between them. It has a file for the
 * first process that failed and one for the last, such as {@code outrigger-evidence-7-first.json}, and each has the latest failure of its
 * process. So a real hang replaces a passing failure just before it, and a crash loop does not push out the hang with which it began.
 *
 * <p>The files lie beside the run file, since a directory of their own could be taken for a table of the host. One thread stores, and any
 * may list.
 */
final class EvidenceFiles {

    static final int INCIDENTS = 3;
    static final Duration INCIDENT_GAP = Duration.ofHours(1);

    private static final String PREFIX = "outrigger-evidence-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([1-9]\\d{0,17})-(first|last)\\.json");

    private final Path directory;

    /** What this process has stored last. Used by the storing thread only. */
    private @Nullable Slot own;

    private record Slot(long incident, boolean isLast) {}

    EvidenceFiles(Path directory) {
        this.directory = directory;
    }

    /** Returns the files, newest first. Their numbers give the order, so that a wrong clock cannot. */
    List<Path> list() throws IOException {
        return slots().stream().map(this::path).toList();
    }

    /**
     * Stores a file. If that fails, all others are unchanged.
     *
     * @return the file
     */
    Path store(byte[] content, Instant now) throws IOException {
        Slot slot = next(slots(), now);
        DurableFile.commit(path(slot), content);
        own = slot;
        return path(slot);
    }

    /** Removes the older incidents, and what a process has left that was killed while it wrote. */
    void prune() throws IOException {
        for (Path file : FileTree.list(directory)) {
            String name = String.valueOf(file.getFileName());
            if (name.startsWith("." + PREFIX) && name.endsWith(".json.tmp")) {
                delete(file);
            }
        }
        List<Slot> slots = slots();
        List<Long> kept =
                slots.stream().map(Slot::incident).distinct().limit(INCIDENTS).toList();
        for (Slot slot : slots) {
            if (!kept.contains(slot.incident)) {
                delete(path(slot));
            }
        }
    }

    private Slot next(List<Slot> slots, Instant now) throws IOException {
        if (slots.isEmpty()) {
            return new Slot(1, false);
        }
        Slot newest = slots.get(0);
        Instant written =
                Files.getLastModifiedTime(path(newest), NOFOLLOW_LINKS).toInstant();
        if (!isFile(path(newest)) || Duration.between(written, now).abs().compareTo(INCIDENT_GAP) >= 0) {
            return new Slot(newest.incident + 1, false);
        }
        return newest.equals(own) ? newest : new Slot(newest.incident, true);
    }

    private List<Slot> slots() throws IOException {
        List<Slot> slots = new ArrayList<>();
        for (Path file : FileTree.list(directory)) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                slots.add(new Slot(Long.parseLong(name.group(1)), name.group(2).equals("last")));
            }
        }
        slots.sort(Comparator.comparingLong(Slot::incident)
                .thenComparing(Slot::isLast)
                .reversed());
        return slots;
    }

    private Path path(Slot slot) {
        return directory.resolve(PREFIX + slot.incident + (slot.isLast ? "-last.json" : "-first.json"));
    }

    /** Tells whether the sidecar can have written an entry. To read a pipe would block. */
    static boolean isFile(Path entry) {
        return Files.isRegularFile(entry, NOFOLLOW_LINKS);
    }

    private static void delete(Path file) throws IOException {
        if (isFile(file)) {
            Files.deleteIfExists(file);
        }
    }
}
