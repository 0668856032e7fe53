package dev.outrigger.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/** A RESP connection for short replies. */
public final class RespConnection implements AutoCloseable {

    /** Stands for a missing value. */
    public static final String NIL = "(nil)";

    private final Socket socket;
    private final BufferedReader replies;

    public RespConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(Timeouts.WAIT_MILLIS);
        replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /** Sends one command on a new connection. */
    public static String askOnce(int port, String command) {
        try (RespConnection connection = new RespConnection(port)) {
            return connection.ask(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends an inline command and returns its reply: the text of a string, or the line of another reply.
     *
     * @throws IOException if the connection was closed before the reply
     */
    public String ask(String command) throws IOException {
        socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
        String line = line();
        if (!line.startsWith("$")) {
            return line;
        }
        return line.equals("$-1") ? NIL : line();
    }

    private String line() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new EOFException("closed by the other side");
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
