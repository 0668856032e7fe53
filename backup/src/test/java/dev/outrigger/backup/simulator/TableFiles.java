package dev.outrigger.backup.simulator;

import dev.outrigger.backup.simulator.DiskFile.State;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that each shard of a table has in a history with increments. Most of them stay equal from one backup to the next.
 *
 * @param byPath in the order of a tar
 * @param changes so far, from which new inodes and times are made
 */
record TableFiles(SortedMap<String, DiskFile> byPath, int changes) {

    static final TableFiles NONE = new TableFiles(new TreeMap<>(), 0);

    private static final int MAX_FILES = 4;

    private static final List<State> NEW_STATES = List.of(
            State.AT_REST, State.AT_REST, State.UNDECLARED, State.OPEN, State.OPEN, State.IN_DOUBT, State.REWRITTEN);

    /** Returns the first files of a table: two that have pieces of their own, and sometimes another one. */
    static TableFiles choose(Choices choices, int maxPieceBytes) {
        TableFiles files = NONE.add(choices, maxPieceBytes / 4 + choices.next(maxPieceBytes), State.AT_REST)
                .add(choices, maxPieceBytes / 4 + choices.next(maxPieceBytes / 4), choices.pick(NEW_STATES));
        return choices.oneIn(2) ? files.add(choices, choices.next(maxPieceBytes / 2), State.AT_REST) : files;
    }

    /**
     * Returns the files after one small change.
     *
     * @param hasRot whether a file that is open may change and keep its time. A backup of an earlier snapshot records that like bit rot
     */
    TableFiles change(Choices choices, int maxPieceBytes, boolean hasRot) {
        if (byPath.isEmpty()) {
            return choose(choices, maxPieceBytes);
        }
        String path = choices.pick(List.copyOf(byPath.keySet()));
        DiskFile file = byPath.get(path);
        if (file.state() == State.OPEN || file.state() == State.REWRITTEN) {
            String content = withOtherMiddle(choices, file.content()); // Its writer goes on.
            DiskFile written = hasRot || file.state() == State.REWRITTEN ? file.with(content) : written(file, content);
            return with(path, file.state() == State.OPEN && choices.oneIn(2) ? written : written.with(State.AT_REST));
        }
        return switch (choices.next(6)) {
            case 0 -> with(path, written(file, file.content() + text(choices, choices.next(maxPieceBytes / 2))));
            case 1 -> without(path).with(newPath(choices), file);
            case 2, 3 -> with(path, replaced(choices, file));
            case 4 -> { // Two files exchange their names.
                String other = choices.pick(List.copyOf(byPath.keySet()));
                yield with(path, byPath.get(other)).with(other, file);
            }
            default ->
                byPath.size() < MAX_FILES
                        ? add(choices, choices.next(maxPieceBytes / 2), choices.pick(NEW_STATES))
                        : without(path);
        };
    }

    /** Returns the files after one of them has changed, and has kept its inode, length and time. Mostly its ends stay too. */
    TableFiles rot(Choices choices) {
        String path = choices.pick(List.copyOf(byPath.keySet()));
        DiskFile file = byPath.get(path);
        String content = withOtherMiddle(choices, file.content());
        boolean atEnd = !content.isEmpty() && choices.oneIn(6);
        return with(path, file.with(atEnd ? (char) ('A' + changes % 26) + content.substring(1) : content));
    }

    /** Returns the files after each has changed, and has kept its identity. */
    TableFiles rotAll(Choices choices) {
        SortedMap<String, DiskFile> next = new TreeMap<>(byPath);
        next.replaceAll((path, file) -> file.with(withOtherMiddle(choices, file.content())));
        return new TableFiles(next, changes + 1);
    }

    private DiskFile written(DiskFile file, String content) {
        return new DiskFile(content, file.state(), file.inode(), now());
    }

    /** Returns another file of the same length and ends. It has either the old inode or the old time. */
    private DiskFile replaced(Choices choices, DiskFile file) {
        String content = withOtherMiddle(choices, file.content());
        return choices.oneIn(2)
                ? written(file, content)
                : new DiskFile(content, file.state(), changes + 1, file.modified());
    }

    private TableFiles add(Choices choices, int length, State state) {
        return with(newPath(choices), new DiskFile(text(choices, length), state, changes + 1, now()));
    }

    /** Leaves room for the times that a file has while it is rewritten. */
    private int now() {
        return 100 * (changes + 1);
    }

    private TableFiles with(String path, DiskFile file) {
        SortedMap<String, DiskFile> next = new TreeMap<>(byPath);
        next.put(path, file);
        return new TableFiles(next, changes + 1);
    }

    private TableFiles without(String path) {
        SortedMap<String, DiskFile> next = new TreeMap<>(byPath);
        next.remove(path);
        return new TableFiles(next, changes + 1);
    }

    private static String newPath(Choices choices) {
        return SimulatedTables.SECRET + "-" + choices.next(100) + ".sst";
    }

    /** One text in four repeats itself, so that a shard has equal pieces. */
    private static String text(Choices choices, int length) {
        Random random = new Random(choices.next(1 << 20));
        boolean repeats = choices.oneIn(4);
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            text.append(SimulatedTables.SECRET).append(repeats ? "...." : random.nextInt(10_000));
        }
        return text.substring(0, length);
    }

    /** Changes a character between the ends, if there is one. */
    private static String withOtherMiddle(Choices choices, String content) {
        char[] characters = content.toCharArray();
        if (characters.length > 2 * DiskFile.END) {
            characters[DiskFile.END + choices.next(characters.length - 2 * DiskFile.END)] ^= 1;
        }
        return new String(characters);
    }
}
