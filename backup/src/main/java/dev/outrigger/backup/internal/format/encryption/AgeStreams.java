package dev.outrigger.backup.internal.format.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.BlockOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Adapts jagged to streams. Loaded only if a host has keys, since the library is optional.
 *
 * <p>Its readers and writers of keys are not safe for use by many threads, so each file gets new ones. The channels of the JDK are not used:
 * they copy in small pieces, and close the stream below them.
 */
final class AgeStreams {

    private AgeStreams() {}

    static OutputStream encrypting(OutputStream out, List<String> recipients) throws IOException {
        try {
            List<RecipientStanzaWriter> writers = new ArrayList<>();
            for (String recipient : recipients) {
                writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient));
            }
            return new Encrypting(new StandardEncryptingChannelFactory().newEncryptingChannel(new Sink(out), writers));
        } catch (GeneralSecurityException e) {
            throw new IOException("the file cannot be encrypted", e);
        }
    }

    static InputStream decrypting(InputStream in, String identity) {
        return new Decrypting(in, identity);
    }

    /** Returns the public key of a private one; empty if its checksum is wrong. The exception of jagged may quote the key, so it is dropped. */
    static Optional<String> recipientOf(String identity) {
        try {
            byte[] recipient = new X25519KeyFactory()
                    .translateKey(new SecretKeySpec(identity.getBytes(US_ASCII), "X25519"))
                    .getEncoded();
            // Otherwise a JVM without ChaCha20-Poly1305 would find every backup damaged.
            Cipher.getInstance("ChaCha20-Poly1305");
            return Optional.of(new String(recipient, US_ASCII));
        } catch (InvalidKeyException | IllegalArgumentException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "This JVM cannot decrypt backups: it lacks X25519 or ChaCha20-Poly1305. Use a JVM with its standard security providers.",
                    e);
        }
    }

    private static final class Encrypting extends BlockOutputStream {

        private final WritableByteChannel channel;

        Encrypting(WritableByteChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            channel.write(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }

    private static final class Decrypting extends BlockInputStream {

        private final InputStream in;
        private final String identity;
        private @Nullable ReadableByteChannel channel;

        Decrypting(InputStream in, String identity) {
            this.in = in;
            this.identity = identity;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (channel == null) {
                channel = readHeader();
            }
            return channel.read(ByteBuffer.wrap(buffer, offset, length));
        }

        private ReadableByteChannel readHeader() throws IOException {
            try {
                return new StandardDecryptingChannelFactory()
                        .newDecryptingChannel(
                                new Source(in),
                                List.of(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(identity)));
            } catch (GeneralSecurityException e) {
                throw new IOException("the header of the encrypted file is damaged", e);
            }
        }
    }

    /** Passes on the buffers of jagged, which are on the heap. */
    private static final class Sink implements WritableByteChannel {

        private final OutputStream out;
        private boolean open = true;

        Sink(OutputStream out) {
            this.out = out;
        }

        @Override
        public int write(ByteBuffer buffer) throws IOException {
            int length = buffer.remaining();
            out.write(buffer.array(), buffer.arrayOffset() + buffer.position(), length);
            buffer.position(buffer.limit());
            return length;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {
            open = false;
        }
    }

    private record Source(InputStream in) implements ReadableByteChannel {

        @Override
        public int read(ByteBuffer buffer) throws IOException {
            int got = in.read(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
            buffer.position(buffer.position() + Math.max(0, got));
            return got;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
