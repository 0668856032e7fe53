package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A list of facts that each release has, such as its metrics. A fact is one line about something that scripts and
 * operators rely on, such as {@code metric outrigger_gate_open has the label gate}. A test finds the facts of today's
 * code by running it. They may be more than those of a release, but never fewer.
 *
 * @param file the name of the list in the directory of a release
 * @param remedy tells what to do about a fact that is gone
 */
public record ReleasedFacts(String file, String remedy) {

    /** Returns the facts of all releases together. */
    public SortedSet<String> released() throws IOException {
        SortedSet<String> facts = new TreeSet<>();
        for (Path list : Releases.files(file)) {
            facts.addAll(Files.readAllLines(list));
        }
        return facts;
    }

    /** Writes today's list for the {@linkplain Releases#next next release}, and fails if it lacks a released fact. */
    public void assertKeptIn(Collection<String> today) throws IOException {
        if (Releases.files(file).isEmpty()) {
            throw new AssertionError(file + ": no release has this list, so it guards nothing."
                    + " Give it its released name again. If it is new, name the releases that lack it.");
        }
        writeAndCompare(today, Releases.files(file));
    }

    /** Writes and compares a list that the earlier releases lack. Each later release must have it. */
    public void assertKeptIn(Collection<String> today, Set<String> earlier) throws IOException {
        writeAndCompare(
                today,
                Releases.after(earlier).stream()
                        .map(release -> Releases.DIRECTORY.resolve(release).resolve(file))
                        .toList());
    }

    private void writeAndCompare(Collection<String> today, List<Path> lists) throws IOException {
        Files.writeString(Releases.next(file), String.join("\n", new TreeSet<>(today)) + "\n");
        for (Path list : lists) {
            List<String> gone = Files.readAllLines(list).stream()
                    .filter(fact -> !today.contains(fact))
                    .toList();
            if (!gone.isEmpty()) {
                throw new AssertionError("Released, but no longer true (" + Releases.DIRECTORY.relativize(list)
                        + "):\n  " + String.join("\n  ", gone) + "\n" + remedy
                        + " Never change the list of a release.");
            }
        }
    }
}
