package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.ExpectedFailure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Thrown when a request is rejected and nothing was changed. The message is for clients. */
public final class RejectedRequestException extends Exception implements ExpectedFailure {

    private static final long serialVersionUID = 1L;

    /** Why a request is rejected. */
    public enum Reason {
        MALFORMED,
        NOT_ALLOWED,
        /** Something that the request needs does not exist. */
        NOT_FOUND,
        /** The result exists already, or is being created. */
        CONFLICT,
        /** Something that the request needs is damaged, or has a wrong signature. */
        UNUSABLE,
        /** The store lacks a capability that the request needs. */
        UNSUPPORTED,
        NO_SPACE
    }

    private static final int MAX_TABLES_SHOWN = 10;

    private final Reason reason;
    private final Diagnosis diagnosis;

    public RejectedRequestException(Reason reason, String message) {
        this(reason, new Diagnosis(message, ""));
    }

    /** Creates the rejection of a location, whose check shows cause and remedy apart. */
    public RejectedRequestException(Reason reason, Diagnosis diagnosis) {
        super(diagnosis.text());
        this.diagnosis = diagnosis;
        this.reason = reason;
    }

    /**
     * Returns the rejection of an id that no backup at the location has.
     *
     * @param stored what is stored under the name of the manifest. A tombstone tells what has happened
     */
    public static RejectedRequestException noBackup(BackupId id, Optional<Manifest> stored) {
        if (stored.isPresent() && !stored.get().status().isBackup()) {
            return new RejectedRequestException(
                    Reason.NOT_FOUND,
                    "Backup '" + id.clientId() + "' " + TombstoneDetails.describe(stored.get())
                            + ". Choose another one from the list of backups.");
        }
        return new RejectedRequestException(
                Reason.NOT_FOUND,
                "There is no backup '" + id.clientId()
                        + "' at this location. Check the location, and take the id from its list of backups.");
    }

    /** Returns the rejection of a request that needs a document which cannot be read. */
    public static RejectedRequestException unusable(BadManifestException cause) {
        return new RejectedRequestException(Reason.UNUSABLE, String.valueOf(cause.getMessage()));
    }

    /** Throws with {@code UNUSABLE} if a backup is of another product. */
    public static void requireProduct(Manifest backup, String product) throws RejectedRequestException {
        if (!backup.product().name().equals(product)) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "Backup '" + backup.id().clientId() + "' was made by the product '"
                            + backup.product().name() + "', but this node is '" + product
                            + "'. Choose a backup of this product, or check the location.");
        }
    }

    /** Returns the rejection of an unknown table, which names the first known ones. {@code expected} follows "There is no table x". */
    public static RejectedRequestException noTable(
            Reason reason, TableName table, String expected, Stream<TableName> known) {
        List<String> names = known.map(TableName::value).sorted().toList();
        String shown = String.join(", ", names.subList(0, Math.min(names.size(), MAX_TABLES_SHOWN)));
        return new RejectedRequestException(
                reason,
                "There is no table '" + table + "' " + expected + ". "
                        + (names.isEmpty() ? "There is no other table to choose" : "Choose from: " + shown)
                        + (names.size() > MAX_TABLES_SHOWN ? " and more." : "."));
    }

    public Reason reason() {
        return reason;
    }

    public Diagnosis diagnosis() {
        return diagnosis;
    }
}
