package dev.outrigger.example.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.testing.Timeouts;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A client for exact bytes. Each character stands for one byte. */
final class RespClient implements AutoCloseable {

    private final Socket socket = new Socket();
    private final InputStream in;

    RespClient(InetSocketAddress server) throws IOException {
        socket.connect(server, Timeouts.WAIT_MILLIS);
        socket.setSoTimeout(Timeouts.WAIT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends an array of strings. */
    RespClient send(String... parts) throws IOException {
        StringBuilder request = new StringBuilder("*" + parts.length + "\r\n");
        for (String part : parts) {
            request.append('$')
                    .append(part.length())
                    .append("\r\n")
                    .append(part)
                    .append("\r\n");
        }
        return sendRaw(request.toString());
    }

    RespClient sendRaw(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
        return this;
    }

    /** Reads as many bytes as the expected reply has. */
    String read(int length) throws IOException {
        return new String(in.readNBytes(length), ISO_8859_1);
    }

    /** Reads one line, without its end. */
    String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
            line.write(b);
        }
        return line.toString(ISO_8859_1).stripTrailing();
    }

    /** Closes the sending side, and reads until the server closes the connection. */
    String finish() throws IOException {
        socket.shutdownOutput();
        return readToEnd();
    }

    String readToEnd() throws IOException {
        return new String(in.readAllBytes(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
