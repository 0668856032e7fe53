package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The location that a command reads, with the keys if there are any. Finds a backup, or says why it cannot be read. Used by one thread. */
final class OpenLocation {

    private final ReadOnlyStores stores;
    private final Location location;
    private final KeyArguments.Signing signing;
    private final KeyArguments.Decrypting decrypting;
    private final Output output;
    private final Invocation invocation;
    private final FoundDamage damage = new FoundDamage();

    OpenLocation(ReadOnlyStores stores, Location location, KeyArguments keys, Output output, Invocation invocation) {
        this.invocation = invocation;
        this.stores = stores;
        this.location = location;
        this.signing = keys.signing();
        this.decrypting = keys.decrypting();
        this.output = output;
    }

    Location location() {
        return location;
    }

    FoundDamage damage() {
        return damage;
    }

    /** Reads every byte of a backup. */
    boolean isIntact(Manifest backup) throws IOException {
        output.note("Verifying backup " + backup.id().clientId() + ", to find one that is intact.");
        PartReader reading = new PartReader(this, backup, BackupPart.of(backup));
        reading.inParallel(PartReceiver.NONE, invocation);
        return !reading.hasFindings();
    }

    /** Fails if the directory is missing. A store would treat it as empty, but here it means a typing error or a disk that is not mounted. */
    void requireExists() {
        if (!(location instanceof FileLocation file)) {
            return;
        }
        Path directory = file.directory();
        String name = "The location " + PathArguments.show(directory);
        try {
            if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
                throw new ToolException(
                        ExitCode.USAGE, name + " is a file. Give the directory that contains the backups.");
            }
        } catch (NoSuchFileException e) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    name
                            + " does not exist. Check the path, and that its disk is mounted. A bucket is written s3://bucket/prefix.");
        } catch (IOException e) {
            throw new ToolException(ExitCode.STORE, ToolException.explain(name + " cannot be read", e), e);
        }
    }

    boolean hasKey() {
        return !signing.keys().isEmpty();
    }

    /** Tells whether the signing keys decide what may be read. Otherwise they only cause warnings. */
    boolean hasBindingKey() {
        return hasKey() && signing.policy().isBinding();
    }

    boolean acceptsUnsigned() {
        return signing.acceptsUnsigned();
    }

    /** Returns the option or variable that gives the signing keys. */
    String signingKeySource() {
        return signing.source();
    }

    private boolean hasIdentities() {
        return !decrypting.identities().recipients().isEmpty();
    }

    /** Tells whether a backup is unencrypted, or can be decrypted. */
    boolean canRead(Manifest backup) {
        return canRead(backup.recipients());
    }

    boolean canRead(Recipients recipients) {
        return decrypting.identities().canRead(recipients);
    }

    void requireIdentity(Manifest backup) {
        if (!canRead(backup)) {
            throw new ToolException(ExitCode.KEY_MISSING, describeMissingIdentity(backup));
        }
    }

    /** For a command that can do without private keys. Whoever gives some expects them to be used. */
    void checkGivenIdentities(Manifest backup) {
        if (!hasIdentities()) {
            return;
        }
        if (decrypting.policy().isBinding()) {
            requireIdentity(backup);
        } else if (!canRead(backup)) {
            invocation.warn(describeMissingIdentity(backup));
        }
    }

    private String describeMissingIdentity(Manifest backup) {
        String given = hasIdentities()
                ? "has only the private key of "
                        + String.join(" and ", decrypting.identities().recipients())
                : decrypting.absence();
        return "Backup " + backup.id().clientId() + " is encrypted, and " + decrypting.source() + " " + given
                + ". Give a file with " + DisplayFormats.privateKey(backup.recipients()) + ".";
    }

    /** Returns the repository. It checks signatures if the signing keys are {@linkplain #hasBindingKey binding}. */
    BackupRepository repository() throws IOException {
        return hasBindingKey() ? withKey(signing.acceptsUnsigned()) : withoutKey();
    }

    /** Returns a repository that retries during a short outage. Only downloads use it, since other requests have no progress to lose. */
    BackupRepository repositoryForDownload() throws IOException {
        return repository().retrying(invocation.outages().retries(new JobControl() {
            @Override
            public void waiting(String reason) {
                invocation
                        .err()
                        .println((invocation.terminal() ? "\n" : "") + BackupTool.NAME
                                + ": The download waits, and then resumes. "
                                + ToolException.reword(reason));
            }
        }));
    }

    /** Returns a repository that checks signatures if there are signing keys, whether or not they are binding. */
    BackupRepository withKey(boolean acceptsUnsigned) throws IOException {
        if (!hasKey()) {
            return withoutKey();
        }
        List<SigningKey> accepted =
                signing.keys().stream().map(SigningKeyFile::key).toList();
        ManifestSigner signer = ManifestSigner.with(accepted.get(0)).accepting(accepted);
        return repository(acceptsUnsigned ? signer.acceptingUnsigned() : signer);
    }

    /** Returns a repository that checks no signature. */
    BackupRepository withoutKey() throws IOException {
        return repository(ManifestSigner.NONE);
    }

    private BackupRepository repository(ManifestSigner signer) throws IOException {
        return new BackupRepository(
                location, stores.open(location), signer, EncryptionKeys.of(Recipients.NONE, decrypting.identities()));
    }

    /**
     * Reads the manifest of a backup, and reports whether its signature was checked.
     *
     * @param typed an id, or the name or path of a manifest
     */
    Manifest backup(String typed) throws IOException {
        return backup(id(typed.strip()));
    }

    Manifest backup(BackupId id) throws IOException {
        try {
            Manifest manifest = read(withKey(false), id);
            if (hasKey()) {
                reportSignature("valid", "The signature is valid.");
            } else {
                reportSignature(
                        "not_checked",
                        "The signature was not checked: give " + signing.source() + " if the backup is signed.");
            }
            return manifest;
        } catch (BadManifestException e) {
            return backupDespite(e, id);
        }
    }

    /** Reads a refused manifest all the same, if the variables accept it or the refusal is only worth a warning. */
    private Manifest backupDespite(BadManifestException failure, BackupId id) throws IOException {
        boolean isAccepted = failure.kind() == BadManifestException.Kind.UNSIGNED && signing.acceptsUnsigned();
        if (!isAccepted && !signing.policy().onlyWarnsOf(failure.kind())) {
            throw refusal(id, failure);
        }
        Manifest manifest;
        try {
            manifest = read(repository(), id);
        } catch (BadManifestException e) {
            throw refusal(id, e);
        }
        if (isAccepted) {
            reportSignature("not_checked", "The backup is not signed, which the node's variables allow.");
        } else {
            reportSignature("invalid", "The backup is not signed with the key in the node's variables.");
            invocation.warn(String.valueOf(refusal(id, failure).getMessage()));
        }
        return manifest;
    }

    private Manifest read(BackupRepository repository, BackupId id) throws IOException, BadManifestException {
        Optional<Manifest> stored = repository.manifests().read(id);
        if (stored.isEmpty()) {
            throw absent(id);
        }
        Manifest manifest = stored.get();
        if (!manifest.status().isBackup()) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    "Backup " + id.clientId() + " " + TombstoneDetails.describe(manifest) + ". The file "
                            + new BackupNames(id).manifest()
                            + " only records that. Choose another backup from those that the command list shows.");
        }
        return manifest;
    }

    private void reportSignature(String state, String note) {
        output.fields(json -> json.field("signature", state));
        output.note(note);
    }

    /** Resolves an id to the latest backup with that id, as a request to a node does. The file name of a manifest means exactly that backup. */
    private BackupId id(String typed) throws IOException {
        Optional<BackupId> ofFile = BackupNames.idOfManifest(typed.substring(typed.lastIndexOf('/') + 1));
        if (ofFile.isPresent()) {
            return ofFile.get();
        }
        try {
            BackupId id = new BackupId(typed);
            return id.use() > 1 ? id : repository().manifests().latest(id);
        } catch (IllegalArgumentException e) {
            throw new ToolException(
                    ExitCode.USAGE, "ID: '" + typed + "' (expected: an id that the command list shows)");
        }
    }

    /** Asks for the lock after the manifest. A commit in between changes only the wording of this error. */
    private ToolException absent(BackupId id) throws IOException {
        if (repository().locks().isLocked(id)) {
            return new ToolException(
                    ExitCode.NOT_FOUND,
                    "Backup " + id.clientId()
                            + " is unfinished: it is being written, or its node has ended. Wait for it, or use another backup.");
        }
        reportBackupsBelow();
        return new ToolException(
                ExitCode.NOT_FOUND,
                "There is no backup '" + id + "' at " + location
                        + ". Check the location, and give an id that the command list shows.");
    }

    SublocationsWithBackups reportBackupsBelow() throws IOException {
        SublocationsWithBackups below = stores.below(location);
        output.fields(below::write);
        if (!below.locations().isEmpty()) {
            output.note("These locations below it have backups of their own. Give one of them as LOCATION:");
            below.locations().forEach(each -> output.note("  " + each));
        }
        if (!below.complete()) {
            output.note("Not all directories or prefixes below it were searched for backups.");
        }
        return below;
    }

    /** Says why a manifest was refused. */
    ToolException refusal(BackupId id, BadManifestException failure) throws IOException {
        String backup = "backup " + id.clientId();
        String reason = String.valueOf(failure.getMessage());
        return switch (failure.kind()) {
            case NOT_RETURNED -> new ToolException(ExitCode.STORE, ToolException.reword(reason));
            case MALFORMED -> new ToolException(ExitCode.DAMAGED, reason);
            case NEWER_FORMAT -> new ToolException(ExitCode.NEWER_FORMAT, reason);
            case UNSIGNED ->
                new ToolException(
                        ExitCode.SIGNATURE,
                        "A signing key is given, but " + backup
                                + " is not signed. It is older than the key, or somebody has"
                                + " changed it. Only if you are sure that it is older, " + signing.remedyForUnsigned()
                                + ". The tool then accepts a forged backup too.");
            case WRONG_SIGNATURE ->
                new ToolException(
                        ExitCode.SIGNATURE,
                        "The signature of " + backup + " does not fit the key. " + remedyForKey(id));
        };
    }

    private String remedyForKey(BackupId id) throws IOException {
        for (SigningKeyFile key : signing.keys()) {
            for (Map.Entry<String, SigningKey> other : key.withOtherLineEnds().entrySet()) {
                if (accepts(ManifestSigner.with(other.getValue()), id)) {
                    return "It fits " + key.name() + " " + other.getKey()
                            + ". Correct the file: each byte counts, also for a node.";
                }
            }
        }
        return "It was signed with another key, or its manifest was changed. In " + signing.source()
                + ", give the key that the node had when it made the backup. If this is that key, use another backup.";
    }

    private boolean accepts(ManifestSigner signer, BackupId id) throws IOException {
        try {
            return repository(signer).manifests().read(id).isPresent();
        } catch (BadManifestException e) {
            return false;
        }
    }
}
