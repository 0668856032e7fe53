package dev.outrigger.example.bench.watched;

/** What serves the metrics of a node. */
enum Server {
    /** No server: the zero line. */
    BARE,
    CLIENT_JAVA,
    /** The sidecar with five checks and 16 shards. */
    SIDECAR,
    /** The sidecar without checks and shards, which client_java's server does not have either. */
    PLAIN_SIDECAR
}
