package dev.outrigger.internal.http;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of the last 256 clients. A new client replaces the one whose last request is the oldest.
 *
 * <p>Only the event loop finds clients and counts requests. It takes no lock, and allocates only for a new client. Any thread can read
 * reports.
 */
public final class ClientTable {

    public static final int MAX_CLIENTS = 256;
    private static final int MAX_USER_AGENT_BYTES = 256;

    private final List<String> routes;
    private final AtomicReferenceArray<@Nullable ClientStats> clients = new AtomicReferenceArray<>(MAX_CLIENTS);

    private int size;

    /**
     * Creates an empty table.
     *
     * @param routes the templates of the routes; requests are counted with an index in this list
     */
    public ClientTable(List<String> routes) {
        this.routes = List.copyOf(routes);
    }

    /**
     * Returns a client, and adds it if it is new.
     *
     * @param last the client of the previous request on the same connection, which is checked first
     * @param address the address of the client
     * @param bytes contains the header {@code User-Agent}
     * @param from the start of the header in {@code bytes}
     * @param to the end of the header in {@code bytes}, equal to {@code from} if there is none
     * @param principal the authenticated name of the client
     */
    public ClientStats find(
            @Nullable ClientStats last, String address, byte[] bytes, int from, int to, @Nullable String principal) {
        int end = Math.min(to, from + MAX_USER_AGENT_BYTES);
        if (last != null && !last.evicted && last.matches(address, bytes, from, end, principal)) {
            return last;
        }
        int hash = hash(address, bytes, from, end, principal);
        for (int i = 0; i < size; i++) {
            ClientStats client = at(i);
            if (client.hash == hash && client.matches(address, bytes, from, end, principal)) {
                return client;
            }
        }
        ClientStats added =
                new ClientStats(address, Arrays.copyOfRange(bytes, from, end), principal, hash, routes.size());
        clients.set(size < MAX_CLIENTS ? size++ : evictOldest(), added);
        return added;
    }

    private static int hash(String address, byte[] bytes, int from, int to, @Nullable String principal) {
        int hash = address.hashCode();
        for (int i = from; i < to; i++) {
            hash = 31 * hash + bytes[i];
        }
        return principal == null ? hash : 31 * hash + principal.hashCode();
    }

    /** Removes the client whose last request is the oldest, and returns its index. */
    private int evictOldest() {
        int oldest = 0;
        for (int i = 1; i < MAX_CLIENTS; i++) {
            if (at(i).lastSeenMillis < at(oldest).lastSeenMillis) {
                oldest = i;
            }
        }
        at(oldest).evicted = true;
        return oldest;
    }

    private ClientStats at(int index) {
        ClientStats client = clients.getPlain(index);
        if (client == null) {
            throw new IllegalStateException("A full table of clients has no client at " + index + ".");
        }
        return client;
    }

    /** Returns all clients with a finished request, the most recent one first. */
    public List<ClientReport> reports() {
        List<ClientReport> reports = new ArrayList<>();
        for (int i = 0; i < MAX_CLIENTS; i++) {
            ClientStats client = clients.get(i);
            if (client != null) {
                client.report(routes).ifPresent(reports::add);
            }
        }
        reports.sort(
                Comparator.comparing((ClientReport report) -> report.total().lastSeen())
                        .reversed()
                        .thenComparing(ClientReport::id));
        return reports;
    }

    /** Returns one client, if it is in the table. */
    public Optional<ClientReport> report(String id) {
        return reports().stream().filter(report -> report.id().equals(id)).findFirst();
    }
}
