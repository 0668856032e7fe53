package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;

/** Thrown if the host cannot tell now whether a table exists. The next attempt asks again. Clients may read the message. */
public final class TableExistenceUnknownException extends IOException {

    private static final long serialVersionUID = 1L;

    TableExistenceUnknownException(TableName table, Exception cause) {
        super(TableException.explain("The application cannot tell whether table " + table + " exists", cause), cause);
    }
}
