package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A list of facts that each release since 0.8.0 has, such as its metrics. A fact is one line about something that scripts and
 * operators rely on, such as {@code metric outrigger_gate_open has the label gate}. A test finds the facts of today's
 * code by running it. They may be more than those of a release, but fewer only on purpose.
 *
 * @param file the name of the list in the directory of a release
 * @param remedy tells what to do about a fact that is gone
 */
public record ReleasedFacts(String file, String remedy) {

    /** Lists the facts that are no longer true on purpose. */
    private static final Path WITHDRAWN = Releases.DIRECTORY.resolve("withdrawn.txt");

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
        writeNext(today);
        assertTrueOf(today);
    }

    /** Writes the list of the {@linkplain Releases#next next release}. */
    public void writeNext(Collection<String> facts) throws IOException {
        Files.writeString(Releases.next(file), String.join("\n", new TreeSet<>(facts)) + "\n");
    }

    /** Fails if today's facts lack a released one. */
    public void assertTrueOf(Collection<String> today) throws IOException {
        SortedSet<String> released = released();
        if (released.isEmpty()) {
            throw new AssertionError(
                    file + ": no release has this list, so it guards nothing. Give it its released name again.");
        }
        assertNoneBroken(released.stream().filter(fact -> !today.contains(fact)).toList());
    }

    /** Fails if one of these changes is not in {@code withdrawn.txt}. */
    public void assertNoneBroken(List<String> changes) throws IOException {
        List<String> intended = Files.readAllLines(WITHDRAWN);
        List<String> broken =
                changes.stream().filter(change -> !intended.contains(change)).toList();
        if (!broken.isEmpty()) {
            throw new AssertionError("Released, but no longer true (" + file + "):\n  " + String.join("\n  ", broken)
                    + "\n" + remedy + " If users gain by the change, write an upgrade step, and add these lines to "
                    + WITHDRAWN + ".");
        }
    }
}
