package dev.outrigger.example.raft;

import dev.outrigger.example.kv.BackupOptions;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Runs raft-kv with a schedule of backups whose interval is shorter than its options allow. */
final class OftenScheduled {

    private static final Duration INTERVAL = Duration.ofSeconds(4);

    private OftenScheduled() {}

    /** Runs the nodes until the process is killed. */
    public static void main(String[] arguments) throws Exception {
        Options given = Options.parse(arguments);
        BackupOptions backups = given.backups();
        System.setProperty("raft.logs", given.data().resolve("logs").toString());
        new LocalNodes(new Options(
                        given.clusterName(),
                        given.layout(),
                        given.node(),
                        given.join(),
                        given.data(),
                        given.access(),
                        given.peers(),
                        new BackupOptions(
                                backups.roots(),
                                backups.s3Endpoint(),
                                backups.s3Region(),
                                INTERVAL,
                                backups.kept(),
                                backups.seriesLength(),
                                backups.proofInterval(),
                                backups.keys()),
                        given.drainDelay()))
                .start();
        new CountDownLatch(1).await();
    }
}
