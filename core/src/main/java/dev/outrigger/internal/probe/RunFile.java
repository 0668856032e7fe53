package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.probe.PreviousRun.End;
import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Records how this process runs, for the next one and for an operator: two lines of JSON, {@code {"ended":…,"at":…}} and the last
 * liveness failure. The file has its full size from the start, so that a full disk does not matter later.
 *
 * <p>Times come from the wall clock, and are only shown. Used by one thread at a time.
 */
public final class RunFile implements AutoCloseable {

    static final String NAME = "outrigger-run.json";

    private static final int BYTES = 256 * 1024;
    private static final int FIRST_LINE_BYTES = 128;

    private final LockFile lock;
    private final FileChannel channel;
    private final Optional<PreviousRun> previous;
    private boolean live = true;

    private RunFile(LockFile lock, FileChannel channel, Optional<PreviousRun> previous) {
        this.lock = lock;
        this.channel = channel;
        this.previous = previous;
    }

    /**
     * Reads how the last process ended.
     *
     * @param directory created if it does not exist; one sidecar at a time can use it
     * @throws IOException if the directory cannot be written, or is in use
     */
    public static RunFile open(Path directory) throws IOException {
        DurableFile.createDirectories(directory);
        LockFile lock =
                LockFile.tryLock(directory.resolve(NAME + ".lock")).orElseThrow(() -> new InUseException(directory));
        try {
            return open(directory.resolve(NAME), lock);
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static RunFile open(Path path, LockFile lock) throws IOException {
        FileChannel channel =
                FileChannel.open(path, Set.of(CREATE, READ, WRITE), DurableFile.ownerOnly(path, "rw-------"));
        try {
            return new RunFile(lock, channel, read(channel));
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Records that this process runs. What the file said about the last one is lost then.
     *
     * @throws IOException if the disk is full
     */
    public void begin(Instant now) throws IOException {
        writeFirstLine(End.KILLED, now);
        writeFailure(new byte[0]);
        channel.force(true);
    }

    /** Returns how the last process ran, or nothing if this is the first. */
    public Optional<PreviousRun> previous() {
        return previous;
    }

    /** Records that the process runs now, and the report if the node has just stopped being live. */
    public void update(HealthReport report, HealthJson json, Instant now) throws IOException {
        writeFirstLine(End.KILLED, now); // What is true if nothing is written after it.
        if (live && !report.isLive()) {
            writeFailure(LivenessFailure.encode(report, json, now));
            channel.force(false);
        }
        live = report.isLive();
    }

    /** Records that the process ends in order. */
    public void end(Instant now) throws IOException {
        writeFirstLine(End.IN_ORDER, now);
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            lock.close();
        }
    }

    private static Optional<PreviousRun> read(FileChannel channel) throws IOException {
        if (channel.size() == 0) {
            return Optional.empty();
        }
        ByteBuffer content = ByteBuffer.allocate(BYTES);
        while (content.hasRemaining() && channel.read(content, content.position()) >= 0) {
            // Reads on.
        }
        String[] lines = new String(content.array(), 0, content.position(), UTF_8).split("\n", 3);
        try {
            JsonObject first = JsonReader.object(lines[0].strip().getBytes(UTF_8));
            End end = first.string("ended").equals(End.IN_ORDER.label()) ? End.IN_ORDER : End.KILLED;
            Instant at = Instant.parse(first.string("at"));
            return Optional.of(new PreviousRun(end, Optional.of(at), failure(lines[1].strip())));
        } catch (JsonFormatException | DateTimeParseException | ArrayIndexOutOfBoundsException e) {
            return Optional.of(new PreviousRun(End.UNKNOWN, Optional.empty(), Optional.empty()));
        }
    }

    private static Optional<String> failure(String line) {
        if (line.isEmpty()) {
            return Optional.empty();
        }
        // A damaged record is noticed now, so that it cannot fail the requests that show it.
        JsonWriter.object(json -> new LivenessFailure(line).write(json, DetailLevel.REDACTED));
        return Optional.of(line);
    }

    private void writeFirstLine(End ended, Instant now) throws IOException {
        byte[] line =
                JsonWriter.object(json -> json.field("ended", ended.label()).field("at", now));
        write(line, 0, FIRST_LINE_BYTES);
    }

    private void writeFailure(byte[] line) throws IOException {
        write(line.length < BYTES - FIRST_LINE_BYTES ? line : new byte[0], FIRST_LINE_BYTES, BYTES - FIRST_LINE_BYTES);
    }

    /** Writes a line that spaces fill up to a length. */
    private void write(byte[] line, int position, int length) throws IOException {
        byte[] padded = Arrays.copyOf(line, length);
        Arrays.fill(padded, line.length, length, (byte) ' ');
        padded[length - 1] = '\n';
        ByteBuffer remaining = ByteBuffer.wrap(padded);
        while (remaining.hasRemaining()) {
            channel.write(remaining, position + remaining.position());
        }
    }

    private static final class InUseException extends IOException implements ExpectedFailure {

        private static final long serialVersionUID = 1;

        InUseException(Path directory) {
            super("The directory " + directory + " is in use by another sidecar. Give each node its own directory.");
        }
    }
}
