package dev.outrigger.example.hosts;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.util.concurrent.locks.Lock;

/** The recipes of the manual. */
final class Recipes {

    private Recipes() {}

    static DirectoryTablesBuilder sqlite(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock).changedInPlace(file -> true).excluded(file -> file.endsWith("-shm"));
    }

    static DirectoryTablesBuilder h2(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .changedInPlace(file -> true)
                .excluded(file -> file.endsWith(".trace.db"));
    }

    static DirectoryTablesBuilder lucene(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock).appendOnly(file -> true).excluded(file -> file.endsWith(".tmp"));
    }

    static DirectoryTablesBuilder rocksDb(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .appendOnly(file -> file.endsWith(".sst"))
                .changedInPlace(file -> !file.endsWith(".sst"))
                .excluded(file -> file.startsWith("LOG"));
    }

    static DirectoryTablesBuilder segmentLog(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .appendOnly(file -> file.endsWith(".log"))
                .changedInPlace(file -> file.endsWith("index"));
    }
}
