package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.testing.Timeouts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/** A RESP connection for replies of one line. */
final class RespConnection implements AutoCloseable {

    private final Socket socket;
    private final BufferedReader replies;

    RespConnection(int port) {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(Timeouts.WAIT_MILLIS);
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends an inline command and returns the reply, or an empty string if the connection was closed. */
    String ask(String command) {
        try {
            socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            String reply = replies.readLine();
            return reply == null ? "" : reply;
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
