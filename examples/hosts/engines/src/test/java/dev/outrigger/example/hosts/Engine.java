package dev.outrigger.example.hosts;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Path;
import java.util.Random;

/** A storage engine with one table of records, whose ids count from 0. */
interface Engine {

    /** Returns the tables of the store with the settings of the manual. */
    DirectoryTablesBuilder recipe(BusyStore store);

    /** Returns the tables of the store with the settings that the recipe is compared with. They close the engine for each backup. */
    default DirectoryTablesBuilder closing(BusyStore store) {
        return store.tables();
    }

    /** Tells whether the recipe lets the engine write a checkpoint. */
    default boolean hasCheckpoint() {
        return false;
    }

    /** Opens a table, or creates it in an empty directory. */
    Table open(Path directory) throws Exception;

    /** Runs the engine's own integrity check on a closed table, compares each record, and returns how many there are. */
    long check(Path directory) throws Exception;

    /** Returns the files on which the engine has a POSIX lock while it writes. */
    String[] lockedFiles();

    /** Returns the content of a record. It cannot be compressed, so that files have the expected size. */
    static byte[] value(long id) {
        byte[] value = new byte[1_000];
        new Random(id).nextBytes(value);
        return value;
    }

    /** An open table. */
    interface Table {

        /**
         * Writes the next records in one transaction. They are acknowledged when this returns.
         *
         * @param beforeCommit runs while the engine needs its locks
         */
        void write(long firstId, int count, Runnable beforeCommit) throws Exception;

        void close() throws Exception;
    }
}
