package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The files of one {@link FileList}, and which of them were found. Other programs may have written them in another order. Not thread-safe. */
final class ExpectedFiles {

    private final List<ArchivedFile> files;
    private final BitSet found = new BitSet();

    /** The position after the last file that was found. Usually, this is the next file. */
    private int next;

    /** @param files sorted by name */
    ExpectedFiles(List<ArchivedFile> files) {
        this.files = files;
    }

    int size() {
        return files.size();
    }

    ArchivedFile get(int position) {
        return files.get(position);
    }

    /** Returns the position of a file that is found now; empty if it is not listed, or was found before. */
    OptionalInt find(String name) {
        int position = next < files.size() && nameAt(next).equals(name) ? next : search(name);
        if (position == files.size() || !nameAt(position).equals(name) || found.get(position)) {
            return OptionalInt.empty();
        }
        found.set(position);
        next = position + 1;
        return OptionalInt.of(position);
    }

    /** Returns whether a directory of this name contains one of the files. */
    boolean isDirectory(String name) {
        int position = search(name + "/");
        return position < files.size() && nameAt(position).startsWith(name + "/");
    }

    /** Returns the positions of the files that were found. */
    IntStream found() {
        return found.stream();
    }

    /** Returns the first file that was not found. */
    Optional<EntryName> firstMissing() {
        int position = found.nextClearBit(0);
        return position < files.size() ? Optional.of(files.get(position).name()) : Optional.empty();
    }

    /** Returns the position of the first name that is not less than a text. */
    private int search(String text) {
        int low = 0;
        int high = files.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (EntryName.compare(nameAt(middle), text) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private String nameAt(int position) {
        return files.get(position).name().value();
    }
}
