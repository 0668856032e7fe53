package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.RestoreId;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A process that replaces a table by two others in turn until it is killed. */
final class KilledHost {

    static final int FILES = 20;

    private KilledHost() {}

    /** The arguments are the directory of the tables and a prefix for the ids of the restores. */
    public static void main(String[] arguments) throws Exception {
        TestHost host = new TestHost(Path.of(arguments[0]));
        DirectoryTables tables = host.start(step -> {});
        for (int round = 0; ; round++) {
            String restore = arguments[1] + "-" + round;
            tables.commit(TestHost.stage(tables, restore, TestHost.ORDERS, true, table("version " + round % 2)));
            tables.drop(new RestoreId(restore), TestHost.ORDERS);
            host.write("rounds", restore);
        }
    }

    /** Returns a table whose files all have the same content. */
    static Map<String, String> table(String content) {
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < FILES; i++) {
            files.put(i + ".log", content);
        }
        return files;
    }
}
