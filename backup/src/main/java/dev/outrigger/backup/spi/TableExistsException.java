package dev.outrigger.backup.spi;

/** Thrown if a table exists that must not be replaced. */
public final class TableExistsException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Creates the exception for a table. */
    public TableExistsException(TableName table) {
        super("table: '" + table + "' (expected: one that does not exist, or restore_mode overwrite to replace it)");
    }
}
