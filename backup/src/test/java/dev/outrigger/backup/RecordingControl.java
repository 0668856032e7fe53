package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import java.util.ArrayList;
import java.util.List;

/** Records the progress that a job reports. Can stop the job at its n-th check. */
public class RecordingControl implements JobControl {

    private final int stopAt;
    private final JobStoppedException stopException; // one instance for all threads, as some hosts do it

    private final List<String> messages = new ArrayList<>(); // guarded by this
    private final List<String> renamedPhases = new ArrayList<>(); // guarded by this
    private long bytes; // guarded by this
    private int shards; // guarded by this
    private int checks; // guarded by this

    /** Creates a control that stops nothing. */
    public RecordingControl() {
        this(Integer.MAX_VALUE, JobStoppedException.Reason.CANCELED);
    }

    /** Stops the job at one check and at all later checks. */
    public RecordingControl(int stopAt, JobStoppedException.Reason reason) {
        this.stopAt = stopAt;
        this.stopException = new JobStoppedException(reason);
    }

    @Override
    public synchronized void phase(String name, long totalBytes, int totalShards) {
        messages.add(name + ": " + totalBytes + " bytes, " + totalShards + " shards");
    }

    @Override
    public synchronized void continuePhase(String name, long moreBytes, int moreShards) {
        renamedPhases.add(name);
    }

    public synchronized List<String> renamedPhases() {
        return List.copyOf(renamedPhases);
    }

    @Override
    public synchronized void transferred(long more) {
        bytes += more;
    }

    @Override
    public synchronized void shardDone() {
        shards++;
    }

    @Override
    public synchronized void log(String line) {
        messages.add(line);
    }

    @Override
    public synchronized void throwIfStopped() {
        if (++checks >= stopAt) {
            throw stopException;
        }
    }

    /** Returns phases and log lines in their order. */
    public synchronized List<String> messages() {
        return List.copyOf(messages);
    }

    /** Returns the transferred bytes of all phases. */
    public synchronized long bytes() {
        return bytes;
    }

    /** Returns the number of completed shards of all phases. */
    public synchronized int shards() {
        return shards;
    }

    /** Returns how often the job has checked whether to stop. */
    public synchronized int checks() {
        return checks;
    }
}
