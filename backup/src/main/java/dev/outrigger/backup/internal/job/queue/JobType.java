package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskRequest;
import java.util.Optional;
import java.util.function.Function;

/**
 * Declares a type of the library's own jobs. The queue decodes the payload of such a job once, when the job is recorded or loaded. All other
 * code works with the result, which is called the input. A job whose payload cannot be decoded fails without an attempt.
 *
 * @param <I> the input
 * @param name as records, routes and metrics have it
 * @param noun the manual's word for the job, for messages
 * @param decoder throws any unchecked exception if the payload is malformed. It must read the payloads of all releases
 * @param subject tells what a job works on
 */
public record JobType<I>(
        String name,
        String noun,
        Start start,
        Class<I> inputClass,
        Function<I, String> encoder,
        Function<String, I> decoder,
        Function<I, JobSubject> subject) {

    /** When the jobs may run, if the host starts them before the sidecar. */
    public enum Start {
        AT_ONCE,
        /** The settings of the sidecar may forbid these jobs. */
        AFTER_SIDECAR
    }

    /** Returns the request for a job of this type. */
    public TaskRequest request(I input) {
        return TaskRequest.of(name, encoder.apply(input));
    }

    /** Tells whether a job has this type, and a readable payload. */
    public boolean matches(Job job) {
        return findInput(job).isPresent();
    }

    /** Returns the input of a job; empty unless it {@linkplain #matches matches}. */
    public Optional<I> findInput(Job job) {
        return job.type().equals(name) ? job.input(inputClass) : Optional.empty();
    }

    /** Returns the input of a job that {@linkplain #matches matches}. */
    public I inputOf(Job job) {
        return findInput(job)
                .orElseThrow(() -> new IllegalArgumentException(job + ": not a readable job of the type " + name));
    }

    Optional<JobSubject> subjectOf(Job job) {
        return findInput(job).map(subject);
    }
}
