package dev.outrigger.backup.simulator;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that each shard of a table has in a history with increments. Most of them stay equal from one backup to the next.
 *
 * @param contents by path
 */
record TableFiles(SortedMap<String, String> contents) {

    static final TableFiles NONE = new TableFiles(new TreeMap<>());

    private static final int MAX_FILES = 3;

    /** Returns the first files of a table: one that has pieces of its own, and sometimes another one. */
    static TableFiles choose(Choices choices, int maxPieceBytes) {
        TableFiles files = NONE.add(choices, maxPieceBytes / 4 + choices.next(maxPieceBytes));
        return choices.oneIn(2) ? files.add(choices, choices.next(maxPieceBytes / 2)) : files;
    }

    /** Returns the files after one small change. */
    TableFiles change(Choices choices, int maxPieceBytes) {
        if (contents.isEmpty()) {
            return choose(choices, maxPieceBytes);
        }
        SortedMap<String, String> next = new TreeMap<>(contents);
        String path = choices.pick(List.copyOf(contents.keySet()));
        String content = next.remove(path);
        switch (choices.next(6)) {
            case 0 -> next.put(path, content + text(choices, choices.next(maxPieceBytes / 2)));
            case 1 -> next.put(newPath(choices), content);
            case 2, 3 -> next.put(path, withOtherCharacter(choices, content));
            case 4 -> { // Two files exchange their names.
                String other = choices.pick(List.copyOf(contents.keySet()));
                next.put(path, contents.get(other));
                next.put(other, content);
            }
            default -> {
                if (contents.size() < MAX_FILES) {
                    return add(choices, choices.next(maxPieceBytes / 2));
                }
            }
        }
        return new TableFiles(next);
    }

    private TableFiles add(Choices choices, int length) {
        SortedMap<String, String> next = new TreeMap<>(contents);
        next.put(newPath(choices), text(choices, length));
        return new TableFiles(next);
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

    private static String withOtherCharacter(Choices choices, String content) {
        char[] characters = content.toCharArray();
        if (characters.length > 0) {
            characters[choices.next(characters.length)] ^= 1;
        }
        return new String(characters);
    }
}
