package dev.outrigger.netty.internal.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.testing.Systems;
import dev.outrigger.testing.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** Sends and reads raw bytes over a socket, without any HTTP logic. */
public final class RawClient implements AutoCloseable {

    private final Socket socket;

    public RawClient(InetSocketAddress address, int receiveBufferBytes) {
        try {
            socket = new Socket();
            socket.setReceiveBufferSize(receiveBufferBytes);
            // Set before connecting, because setting an option fails after the server has closed the connection.
            socket.setSoTimeout(Timeouts.WAIT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.connect(address, Timeouts.WAIT_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Connects from a given address of this machine. */
    public static RawClient from(String source, InetSocketAddress address) {
        if (source.startsWith("127.") && !source.equals("127.0.0.1")) {
            Systems.assumeLinux("a second loopback address");
        }
        try {
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(source, 0));
            // No timeout: connecting with one fails if the server closes the connection at once.
            socket.connect(address);
            return new RawClient(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Uses a connected socket. */
    public RawClient(Socket socket) {
        this.socket = socket;
        try {
            socket.setSoTimeout(Timeouts.WAIT_MILLIS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RawClient send(String bytes) {
        return send(bytes.getBytes(ISO_8859_1));
    }

    RawClient send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            socket.getOutputStream().flush();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends this half of the connection, as {@code nc -N} does behind its request. */
    public RawClient endOutput() {
        try {
            socket.shutdownOutput();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads exactly the given number of bytes. */
    public String read(int count) {
        try {
            return new String(socket.getInputStream().readNBytes(count), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads until the input ends with a text. */
    public String readUntil(String end) {
        try {
            InputStream in = socket.getInputStream();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            while (!bytes.toString(ISO_8859_1).endsWith(end)) {
                int b = in.read();
                if (b < 0) {
                    throw new IllegalStateException("ended after: " + bytes.toString(ISO_8859_1));
                }
                bytes.write(b);
            }
            return bytes.toString(ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads until the server closes the connection. */
    public String readToEnd() {
        try {
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the connection ends with a reset, after any number of bytes. */
    public boolean seesReset() {
        assumeResets();
        try {
            socket.getInputStream().readAllBytes();
            return false;
        } catch (SocketTimeoutException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns whether the server has closed or reset the connection without sending another byte. */
    public boolean isClosedByServer() {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /** Resets the connection, as HAProxy does after a health check. */
    public void reset() {
        assumeResets();
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Wine closes a connection in order instead, and only Wine stands for Windows in our tests. */
    private static void assumeResets() {
        Systems.assumeUnix("connections that are reset");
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
