package dev.outrigger.example.raft;

import dev.outrigger.testing.Systems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The network between nodes, which tests can cut. Each process has its own hosts file. In it, the name of another node leads to the {@link
 * Link} between the two.
 */
final class Links implements AutoCloseable {

    private final Path directory;
    private final List<String> names;
    private final List<Link> links = new ArrayList<>();

    /**
     * Creates the links between all nodes.
     *
     * @param ports the ports of each node that other nodes connect to
     */
    Links(Path directory, Map<String, List<Integer>> ports) {
        Systems.assumeLinux("further loopback addresses");
        this.directory = directory;
        this.names = List.copyOf(new TreeMap<>(ports).keySet());
        for (String from : names) {
            for (String to : names) {
                if (!from.equals(to)) {
                    ports.get(to).forEach(port -> links.add(new Link(from, to, address(from, to), port)));
                }
            }
        }
    }

    /** Returns the host name of a node. */
    static String host(String name) {
        return name + ".raft.test";
    }

    /** Writes the hosts file for the process of a node. */
    Path hostsOf(String from) {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (String to : names) {
            hosts.append(address(from, to)).append(' ').append(host(to)).append('\n');
        }
        try {
            return Files.writeString(directory.resolve(from + ".hosts"), hosts.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cuts all links of a node. Connections stay open, but transport no data. */
    void isolate(String node) {
        links.stream().filter(link -> link.touches(node)).forEach(Link::cut);
    }

    /** Cuts the links of a node to some ports, and those of the others to its own. */
    void isolate(String node, Collection<Integer> ports) {
        links.stream()
                .filter(link -> link.touches(node) && ports.contains(link.port))
                .forEach(Link::cut);
    }

    /** Restores all links. Old connections are closed. */
    void restore() {
        links.forEach(Link::restore);
    }

    private String address(String from, String to) {
        return from.equals(to) ? "127.0.0.1" : "127.0." + (1 + names.indexOf(from)) + "." + (1 + names.indexOf(to));
    }

    @Override
    public void close() {
        links.forEach(Link::close);
    }

    /** The link from one node to one port of another. While it is cut, connections stay open but transport no data. */
    private static final class Link {

        private final String from;
        private final String to;
        private final int port;
        private final ServerSocket listener;
        private final List<Socket> sockets = new ArrayList<>(); // guarded by this
        private boolean cut; // guarded by this
        private boolean closed; // guarded by this

        Link(String from, String to, String address, int port) {
            this.from = from;
            this.to = to;
            this.port = port;
            try {
                listener = new ServerSocket();
                listener.bind(new InetSocketAddress(InetAddress.getByName(address), port));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            begin(this::accept);
        }

        boolean touches(String node) {
            return from.equals(node) || to.equals(node);
        }

        synchronized void cut() {
            cut = true;
        }

        synchronized void restore() {
            if (cut) {
                cut = false;
                closeSockets();
                notifyAll();
            }
        }

        synchronized void close() {
            closed = true;
            notifyAll();
            closeSockets();
            closeQuietly(listener);
        }

        private void closeSockets() {
            sockets.forEach(Link::closeQuietly);
            sockets.clear();
        }

        private void accept() {
            try {
                while (true) {
                    Socket near = listener.accept();
                    begin(() -> connect(near));
                }
            } catch (IOException e) {
                // closed with the test
            }
        }

        private void connect(Socket near) {
            if (isCut()) {
                keep(near); // no data is transported until the link is restored
                return;
            }
            try {
                Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
                if (keep(near) && keep(far)) {
                    begin(() -> pump(near, far));
                    pump(far, near);
                }
            } catch (IOException e) {
                closeQuietly(near);
            }
        }

        private synchronized boolean isCut() {
            return cut;
        }

        private synchronized boolean keep(Socket socket) {
            if (closed) {
                closeQuietly(socket);
                return false;
            }
            sockets.add(socket);
            return true;
        }

        private void pump(Socket source, Socket sink) {
            byte[] buffer = new byte[16 << 10];
            try {
                for (int read = source.getInputStream().read(buffer);
                        read >= 0;
                        read = source.getInputStream().read(buffer)) {
                    holdWhileCut();
                    sink.getOutputStream().write(buffer, 0, read);
                }
            } catch (IOException e) {
                // one side has closed the connection
            }
            closeQuietly(source);
            closeQuietly(sink);
        }

        private synchronized void holdWhileCut() {
            while (cut && !closed) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }

        private static void begin(Runnable work) {
            Thread thread = new Thread(work, "link");
            thread.setDaemon(true);
            thread.start();
        }

        private static void closeQuietly(AutoCloseable resource) {
            try {
                resource.close();
            } catch (Exception e) {
                // the connection is closed already
            }
        }
    }
}
