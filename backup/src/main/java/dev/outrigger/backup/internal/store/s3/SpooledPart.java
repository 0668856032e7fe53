package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.UnnamedTempFiles;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.text.IoCause;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A part in a temporary file. */
final class SpooledPart extends PartBuffer {

    private static final int BUFFER_BYTES = 64 << 10;

    private final Path directory;
    private final FileChannel file;

    private SpooledPart(long capacity, Path directory, FileChannel file) {
        super(capacity);
        this.directory = directory;
        this.file = file;
    }

    /** Creates an empty part. Creates the directory too if it does not exist. */
    static SpooledPart create(long capacity, Path directory) throws IOException {
        try {
            return new SpooledPart(capacity, directory, UnnamedTempFiles.create(directory, UnnamedTempFiles.Kind.PART));
        } catch (IOException e) {
            throw failure(directory, e);
        }
    }

    private static IOException failure(Path directory, IOException e) {
        IOException failure = StoreException.of(e);
        String what = "This node cannot keep parts of uploads in its state directory";
        return failure instanceof StoreException
                ? StoreException.outsideStore(Diagnosis.of(what, IoCause.of(e)), directory, e)
                : failure;
    }

    @Override
    void store(byte[] source, int offset, int count, long position) throws IOException {
        try {
            UnnamedTempFiles.write(file, ByteBuffer.wrap(source, offset, count), position);
        } catch (IOException e) {
            throw failure(directory, e);
        }
    }

    @Override
    InputStream open() {
        return new BufferedInputStream(new Content(), BUFFER_BYTES);
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } catch (IOException e) {
            throw failure(directory, e);
        }
    }

    /** Reads the content from the beginning. Closing it leaves the file open. */
    private final class Content extends BlockInputStream {

        private long position;

        @Override
        public int read(byte[] target, int offset, int count) throws IOException {
            int most = (int) Math.min(count, length() - position);
            if (most == 0) {
                return count == 0 ? 0 : -1;
            }
            try {
                int read = file.read(ByteBuffer.wrap(target, offset, most), position);
                position += Math.max(read, 0);
                return read;
            } catch (IOException e) {
                throw FileFailures.at(directory, e);
            }
        }
    }
}
