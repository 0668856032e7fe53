package dev.outrigger.agent;

/** A file of jmx_exporter cannot be used. The message begins with the file, and the line if there is one. Runs on Java 8. */
final class ExporterFileException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    ExporterFileException(String origin, String cause) {
        super(origin + ": " + cause);
    }
}
