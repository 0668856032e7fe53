package dev.outrigger.example.log;

import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

record LogStoreSidecar(LogStore store, String location, int port) {
    OpsSidecar start() throws IOException {
        var logs = DirectoryTables.builder(store.root, log -> store.close(log.value()), log -> store.open(log.value()))
                .writeLock(log -> store.lock)
                .appendOnly(file -> file.endsWith(".log"))
                .immutable(file -> file.endsWith(".log"))
                .fingerprint(LogStore::length)
                .open();
        Backups backups = Backups.builder("node-1", "log-store", "1.0", logs, logs, store.root.resolveSibling("ops"))
                .root(location)
                .open();
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .check("disk", readiness(), () -> Files.isWritable(store.root) ? healthy() : unhealthy("read-only"))
                .metrics(() -> List.of(MetricFamily.counter("log_records", "Appended records.", store.appended::get)))
                .install(backups)
                .start();
    }
}
