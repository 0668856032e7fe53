package dev.outrigger.backup.internal.host;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.JobPauses;
import java.util.concurrent.Callable;

/** Records when one job pauses the host, so that the liveness checks of its node are excused. Safe for use by many threads. */
public final class HostPauseRecorder {

    /** Thread-local, because a job cannot pass its recorder to tables that the host has wrapped. Set only while a job runs. */
    private static final ThreadLocal<HostPauseRecorder> CURRENT = new ThreadLocal<>();

    private final JobPauses pauses;
    private final JobPauses.Job job;

    public HostPauseRecorder(JobPauses pauses, JobPauses.Job job) {
        this.pauses = pauses;
        this.job = job;
    }

    /** Returns the recorder of this thread's job. Outside a job the host pauses itself, and gets a recorder that no monitor reads. */
    public static HostPauseRecorder current() {
        HostPauseRecorder current = CURRENT.get();
        return current != null ? current : new HostPauseRecorder(new JobPauses(), new JobPauses.Job("no job", ""));
    }

    /**
     * Runs a call of a source or a target that takes a snapshot or puts a table in place. The whole call is a pause, unless it goes
     * straight to tables of the library, which record exactly when they pause.
     */
    public static <T> T callHost(Object host, Callable<T> call) throws Exception {
        return host instanceof TableLayoutOwner ? call.call() : current().during(call);
    }

    /** Runs work of the job on this thread, which runs no other job. */
    public <T> T runJob(Callable<T> work) throws Exception {
        CURRENT.set(this);
        try {
            return work.call();
        } finally {
            CURRENT.remove();
        }
    }

    /** Runs an action as a pause. */
    public <T> T during(Callable<T> action) throws Exception {
        JobPauses.Pause pause = begin();
        try {
            return action.call();
        } finally {
            pause.end();
        }
    }

    /** Begins a pause, which the caller ends. It may outlast the job. */
    public JobPauses.Pause begin() {
        return pauses.begin(job);
    }

    /** Pauses the sidecar's calls of the host, until the caller ends that. It may outlast the job. */
    public HostCalls.Pause pauseCalls(HostCalls.Scope scope) {
        return pauses.pauseCalls(job, scope);
    }

    /** Tells whether the node has stopped waiting for this job, so that the host may be stopping its engine. */
    public boolean hasNodeStopped() {
        return pauses.isStopped();
    }
}
