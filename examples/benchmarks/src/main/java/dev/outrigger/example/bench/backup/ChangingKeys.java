package dev.outrigger.example.bench.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Fills a kv-node with random values, overwrites those of 1 % of the keys in each turn, and compares them. */
public final class ChangingKeys {

    private static final int VALUE_BYTES = 8 << 10;

    /** Few enough that neither side waits for the other to read. */
    private static final int PIPELINED = 64;

    private static final byte[] OK = ascii("+OK\r\n");

    private final InputStream in;
    private final OutputStream out;
    private final int keys;
    private final int turn;

    private ChangingKeys(Socket socket, int keys, int turn) throws IOException {
        this.in = new BufferedInputStream(socket.getInputStream(), PIPELINED * VALUE_BYTES);
        this.out = new BufferedOutputStream(socket.getOutputStream(), PIPELINED * VALUE_BYTES);
        this.keys = keys;
        this.turn = turn;
    }

    /**
     * The arguments are {@code write}, {@code compare} or {@code clear}; a RESP port on loopback; the bytes of all values; and the turn. Turn 0
     * writes all keys. Fails if a reply is not the expected one.
     */
    public static void main(String[] arguments) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]))) {
            socket.setTcpNoDelay(true);
            int keys = Math.toIntExact(Long.parseLong(arguments[2]) / VALUE_BYTES);
            ChangingKeys node = new ChangingKeys(socket, keys, Integer.parseInt(arguments[3]));
            switch (arguments[0]) {
                case "write" -> node.write();
                case "compare" -> node.compare();
                case "clear" -> node.exchange(new int[1], any -> command(ascii("FLUSHALL")), any -> OK);
                default -> throw new IllegalArgumentException(arguments[0] + " (expected: write, compare or clear)");
            }
        }
    }

    private void write() throws IOException {
        exchange(writtenIn(turn), key -> command(ascii("SET"), name(key), value(key, turn)), key -> OK);
    }

    private void compare() throws IOException {
        int[] lastTurn = new int[keys];
        for (int earlier = 1; earlier <= turn; earlier++) {
            for (int key : writtenIn(earlier)) {
                lastTurn[key] = earlier;
            }
        }
        exchange(writtenIn(0), key -> command(ascii("GET"), name(key)), key -> bulk(value(key, lastTurn[key])));
    }

    private int[] writtenIn(int someTurn) {
        return someTurn == 0
                ? IntStream.range(0, keys).toArray()
                : new SplittableRandom(someTurn)
                        .ints(0, keys)
                        .distinct()
                        .limit(keys / 100)
                        .toArray();
    }

    private void exchange(int[] selected, IntFunction<byte[]> request, IntFunction<byte[]> reply) throws IOException {
        for (int from = 0; from < selected.length; from += PIPELINED) {
            int[] batch = Arrays.copyOfRange(selected, from, Math.min(from + PIPELINED, selected.length));
            for (int key : batch) {
                out.write(request.apply(key));
            }
            out.flush();
            for (int key : batch) {
                expect(key, reply.apply(key));
            }
        }
    }

    /** Does not wait for the rest of a reply that begins differently: it may be shorter. */
    private void expect(int key, byte[] expected) throws IOException {
        byte[] found = new byte[expected.length];
        for (int at = 0; at < expected.length; ) {
            int got = in.read(found, at, found.length - at);
            if (got < 0 || !Arrays.equals(found, at, at + got, expected, at, at + got)) {
                String reply = new String(found, 0, Math.max(0, at + got), US_ASCII)
                        .lines()
                        .findFirst()
                        .orElse("");
                throw new IOException("key " + key + ": '" + reply + "' (expected: OK, or the value of the key)");
            }
            at += got;
        }
    }

    /** Returns a name whose place in the sorted keys is random. */
    private static byte[] name(int key) {
        return ascii(Long.toHexString(new SplittableRandom(key).nextLong()));
    }

    private static byte[] value(int key, int writtenIn) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom((long) writtenIn << Integer.SIZE | key).nextBytes(value);
        return value;
    }

    private static byte[] command(byte[]... words) {
        ByteArrayOutputStream command = new ByteArrayOutputStream();
        command.writeBytes(ascii("*" + words.length + "\r\n"));
        for (byte[] word : words) {
            command.writeBytes(bulk(word));
        }
        return command.toByteArray();
    }

    private static byte[] bulk(byte[] word) {
        ByteArrayOutputStream bulk = new ByteArrayOutputStream(word.length + 16);
        bulk.writeBytes(ascii("$" + word.length + "\r\n"));
        bulk.writeBytes(word);
        bulk.writeBytes(ascii("\r\n"));
        return bulk.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }
}
