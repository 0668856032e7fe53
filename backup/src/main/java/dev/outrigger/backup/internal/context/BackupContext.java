package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.text.Bounds;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The node, and the settings by which it writes, verifies and deletes backups.
 *
 * @param nodeId names the node in manifests and locks
 * @param writer whose backups the node makes: its own, or those of its cluster
 * @param bootId names this run of the node's process
 * @param product the product whose data is backed up
 * @param source the tables to back up
 * @param parallelShards how many shards are written or verified at once; 0 if the thread of the job does it, which nobody may interrupt
 *     then
 * @param compression how archives are compressed; its workers are used only for tables with one shard
 * @param clock gives the timestamps of tombstones; no decision depends on it
 * @param ticker measures the time between the writes of a lock
 * @param random makes names that nobody else uses; safe for use by many threads
 * @param pieces how incremental backups are made
 * @param adminApi returns where clients find the routes that messages advise
 * @param knownFiles the immutable files that this node has read
 * @param ownership which backups of the writer belong to the present data of the node
 */
public record BackupContext(
        String nodeId,
        WriterName writer,
        String bootId,
        HostProduct product,
        BackupSource source,
        Throttle throttle,
        int parallelShards,
        Compression compression,
        InstantSource clock,
        Ticker ticker,
        RandomGenerator random,
        PieceSettings pieces,
        Supplier<AdminApi> adminApi,
        KnownFiles knownFiles,
        BackupOwnership ownership) {

    /** @throws IllegalArgumentException if {@code parallelShards} is negative */
    public BackupContext {
        Bounds.requireAtLeast(0, "parallel shards", parallelShards);
    }

    /** Returns a request for a message, with the prefix of the admin API before its path. */
    public String request(String method, String path) {
        return adminApi.get().request(method, path);
    }

    /** Returns the request that dismisses the replacement notice, for messages. */
    public String dismissRequest() {
        return request("DELETE", "/replacement");
    }

    /** Returns the request that accepts a finding and no other, for messages. */
    public String acknowledgeRequest(Finding finding) {
        return Acknowledgement.describe(adminApi.get(), finding.reason(), finding.location(), finding.table());
    }

    /** Returns 32 random hexadecimal digits. */
    public String newToken() {
        HexFormat digits = HexFormat.of();
        return digits.toHexDigits(random.nextLong()) + digits.toHexDigits(random.nextLong());
    }
}
