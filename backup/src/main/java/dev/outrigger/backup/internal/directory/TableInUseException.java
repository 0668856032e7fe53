package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.TableException;

/** Thrown if a snapshot needs the table closed. If it is closed already, the table fails. */
final class TableInUseException extends TableException {

    private static final long serialVersionUID = 1L;

    /** @param reason what the host does with the file, and which setting avoids it */
    TableInUseException(String file, String reason) {
        super("The file " + quoted(file) + " " + reason);
    }
}
