package dev.outrigger.backup;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Another process that keeps one byte of a file mapped, and writes to it on request. */
final class MappingProcess implements AutoCloseable {

    private final Process process;

    MappingProcess(Path file, int position) throws IOException {
        process = ChildJvm.of(MappingProcess.class, file, position)
                .processBuilder()
                .start();
    }

    public static void main(String[] arguments) throws IOException {
        try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), READ, WRITE);
                OutputStream answers = new FileOutputStream(FileDescriptor.out)) {
            MappedByteBuffer mapping = channel.map(FileChannel.MapMode.READ_WRITE, Long.parseLong(arguments[1]), 1);
            for (int value = System.in.read(); value >= 0; value = System.in.read()) {
                mapping.put(0, (byte) value);
                answers.write(value);
            }
        }
    }

    /** Returns when the byte is in the file. */
    void write(byte value) throws IOException {
        process.getOutputStream().write(value);
        process.getOutputStream().flush();
        assertThat(process.getInputStream().read()).isEqualTo(Byte.toUnsignedInt(value));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
