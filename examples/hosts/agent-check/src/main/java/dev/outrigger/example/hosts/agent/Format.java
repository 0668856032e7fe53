package dev.outrigger.example.hosts.agent;

/** A format of metrics. The formats name the families of counters differently, so each is compared. */
public enum Format {
    TEXT("text/plain;version=0.0.4"),
    /** What Prometheus prefers. */
    OPEN_METRICS("application/openmetrics-text;version=1.0.0");

    private final String mediaType;

    Format(String mediaType) {
        this.mediaType = mediaType;
    }

    String mediaType() {
        return mediaType;
    }
}
