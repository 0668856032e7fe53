package dev.outrigger.example.kv;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * The addresses and the data directory of a node that runs.
 *
 * @param respAddress the address of the RESP server
 * @param opsAddress the address of the sidecar
 * @param data the data directory
 * @param authenticated whether the sidecar requires authentication for privileged routes
 * @param tls whether the sidecar speaks TLS
 * @param warnings why the backups would not help after the loss of the disk
 */
public record RunningNode(
        InetSocketAddress respAddress,
        InetSocketAddress opsAddress,
        Path data,
        boolean authenticated,
        boolean tls,
        List<String> warnings) {}
