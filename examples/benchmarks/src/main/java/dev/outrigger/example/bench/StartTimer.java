package dev.outrigger.example.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts {@link SmallSidecar} and {@link BareCodecServer} alternately, each in a new JVM, and compares the time from the start of the process to
 * the first 200, and the memory after it.
 */
public final class StartTimer {

    private static final double MAX_TIME_RATIO = 1.6;
    private static final double MAX_MEMORY_RATIO = 1.2;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final byte[] OK = "HTTP/1.1 200".getBytes(StandardCharsets.US_ASCII);

    private StartTimer() {}

    private record Server(Class<?> program, String path) {}

    /** The time to the first 200, and the resident memory half a second later. */
    private record Start(double millis, double mebibytes) {}

    /** Exits with status 1 if a ratio of medians is above its limit. The first argument is the number of starts of each server. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int count = Integer.parseInt(arguments[0]);
        Server sidecar = new Server(SmallSidecar.class, "/ready");
        Server codec = new Server(BareCodecServer.class, "/");
        start(sidecar); // Reads the files into the page cache.
        start(codec);

        List<Start> sidecarStarts = new ArrayList<>();
        List<Start> codecStarts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (i % 2 == 0) {
                sidecarStarts.add(start(sidecar));
                codecStarts.add(start(codec));
            } else {
                codecStarts.add(start(codec));
                sidecarStarts.add(start(sidecar));
            }
        }
        boolean fast = compare("first 200, ms", millis(sidecarStarts), millis(codecStarts), MAX_TIME_RATIO);
        boolean small = compare("RSS, MiB", mebibytes(sidecarStarts), mebibytes(codecStarts), MAX_MEMORY_RATIO);
        System.exit(fast && small ? 0 : 1);
    }

    private static Start start(Server server) throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        server.program().getName(),
                        Integer.toString(port))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        long startedAt = System.nanoTime();
        Process process = command.start();
        try {
            while (!isOk(port, server.path())) {
                if (!process.isAlive() || System.nanoTime() - startedAt > TIMEOUT_NANOS) {
                    throw new IOException(server + ": no 200");
                }
                TimeUnit.MILLISECONDS.sleep(1);
            }
            double millis = (System.nanoTime() - startedAt) / 1e6;
            TimeUnit.MILLISECONDS.sleep(500);
            return new Start(millis, residentMebibytes(process.pid()));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static boolean isOk(int port, String path) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return Arrays.equals(socket.getInputStream().readNBytes(OK.length), OK);
        } catch (IOException e) {
            return false; // The port is not open yet.
        }
    }

    private static double residentMebibytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .findFirst()
                .orElseThrow();
    }

    private static double[] millis(List<Start> starts) {
        return starts.stream().mapToDouble(Start::millis).sorted().toArray();
    }

    private static double[] mebibytes(List<Start> starts) {
        return starts.stream().mapToDouble(Start::mebibytes).sorted().toArray();
    }

    /** Prints the medians of two sorted lists and their ratio, and returns whether it is within the limit. */
    private static boolean compare(String name, double[] sidecar, double[] codec, double limit) {
        double ratio = median(sidecar) / median(codec);
        System.out.printf(
                "%-14s sidecar %.1f (%.1f to %.1f)   codec server %.1f (%.1f to %.1f)   ratio %.3f (expected: <= %.2f)%n",
                name,
                median(sidecar),
                sidecar[0],
                sidecar[sidecar.length - 1],
                median(codec),
                codec[0],
                codec[codec.length - 1],
                ratio,
                limit);
        return ratio <= limit;
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
