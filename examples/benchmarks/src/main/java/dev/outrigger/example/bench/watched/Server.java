package dev.outrigger.example.bench.watched;

/** What serves the metrics of a node. */
enum Server {
    /** No server: the zero line. */
    BARE,
    CLIENT_JAVA,
    SIDECAR
}
