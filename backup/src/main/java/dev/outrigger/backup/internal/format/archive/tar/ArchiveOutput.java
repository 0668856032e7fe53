package dev.outrigger.backup.internal.format.archive.tar;

import java.io.IOException;

/** Turns files into a tar. Not thread-safe. */
public final class ArchiveOutput {

    private final TarSink sink;
    private final TarHeaderEncoder layout = new TarHeaderEncoder();
    private long rawBytes;

    public ArchiveOutput(TarSink sink) {
        this.sink = sink;
    }

    public void writeMetadataEntry(String name, byte[] document) throws IOException {
        beginFile(name, document.length);
        write(document, document.length);
        endFile(document.length);
    }

    public void writeDirectory(String name) throws IOException {
        sink.beginEntry(name, counted(TarHeaderEncoder.directoryHeader(name)), 0);
        endFile(0);
    }

    /** Begins a file. Exactly the given number of content bytes follows. */
    public void beginFile(String name, long bytes) throws IOException {
        sink.beginEntry(name, counted(layout.header(name, bytes)), bytes);
    }

    public void write(byte[] buffer, int length) throws IOException {
        sink.write(buffer, length);
        rawBytes += length;
    }

    /** Ends a file with the given length. */
    public void endFile(long bytes) throws IOException {
        sink.endEntry(counted(TarHeaderEncoder.padding(bytes)));
    }

    /** Ends a file with the given length, whose content and padding the sink has got in another way. */
    public void endSkippedFile(long bytes) {
        rawBytes += bytes + TarHeaderEncoder.padding(bytes).length;
    }

    public ArchiveSummary finish(long entries) throws IOException {
        byte[] end = counted(TarHeaderEncoder.end());
        return sink.finish(end, rawBytes, entries);
    }

    private byte[] counted(byte[] blocks) {
        rawBytes += blocks.length;
        return blocks;
    }
}
