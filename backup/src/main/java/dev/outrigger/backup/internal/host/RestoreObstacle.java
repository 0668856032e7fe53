package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;

/**
 * What keeps a restore from replacing a table. Clients read it, so it has no path of this machine.
 *
 * @param cause names the table too
 * @param remedy tells the operator what to do, without a period at its end
 */
public record RestoreObstacle(String cause, String remedy) {

    /** Creates an obstacle whose cause ends with a clause, such as "it is a mount point". */
    public static RestoreObstacle of(TableName table, String since, String remedy) {
        return new RestoreObstacle(
                "Table " + TableException.quoted(table.value()) + " cannot be replaced, since " + since, remedy);
    }

    /** Returns cause and remedy as one message. */
    public String describe() {
        return Sentences.join(cause, remedy);
    }
}
