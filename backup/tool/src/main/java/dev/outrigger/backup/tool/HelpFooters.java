package dev.outrigger.backup.tool;

/**
 * The texts at the end of {@code --help}. They are the only reference of the JSON fields. The lines are wrapped here,
 * to fit a terminal of 80 columns.
 */
final class HelpFooters {

    private static final String BACKUP = """
            A backup has backup_id, timestamp, writer, product, tables, size_bytes,
            added_bytes, series, status, encrypted, recipients, locked_until, verified_at
            and proven_by_restore_at. Its status is completed, partial, damaged, corrupt,
            newer_format or unread.
            """;

    private static final String FINDING = """
            A finding has file, table, shard, state and reason. Its state is missing,
            corrupt or unread.
            """;

    private static final String SIGNATURE = """
            The signature is valid, invalid or not_checked.
            """;

    private static final String SEE_ALSO =
            "\nSee '" + BackupTool.NAME + " --help' for the common fields and the exit codes.";

    static final String TOOL = """

            With --json, each command prints location, notes, exit_code and error. After a
            success, error is null. Otherwise it has a message, and a kind for its code:
            1 failed, 2 usage, 3 damaged, 4 not_found, 5 signature, 6 store, 7 target,
            8 newer_format, 9 key_missing, 10 needs_id.

            Keys and S3 settings that are not given come from the OUTRIGGER_... variables
            of a node. The command restore treats them like options, so its errors can
            quote a path or a malformed value, but no key. The other commands differ:
              - An unusable variable only causes a warning. If one signing key is
                unusable, verify fails, and the others check no signature.
              - A wrong or missing signature fails verify, and only warns elsewhere.
              - The region of the node applies only to the endpoint of the node.

            During a download, the tool waits up to 10 minutes for a store that stops
            answering, and up to 30 seconds for a single file.

            """ + "See '" + BackupTool.NAME + " COMMAND --help' for its options and JSON fields.";

    static final String LIST = """

            A damaged backup is listed, and does not make the command fail.

            The JSON has backups, unfinished, locations_below and locations_below_complete.
            """ + BACKUP + """
            In this list, each backup also has error and signature.
            """ + SIGNATURE + SEE_ALSO;

    static final String SHOW = """

            The JSON has the fields of a backup, and signature, product_version, raw_bytes,
            verification and shards. Without --table, it also has failed_tables. With
            --files, it also has findings and files. A file has table, shard, path and
            bytes.
            """ + BACKUP + FINDING + SIGNATURE + SEE_ALSO;

    static final String VERIFY = """

            The JSON has backup_id, signature, depth, files, size_bytes, failed_tables and
            findings. The depth is content, or stored if an encrypted backup was checked
            without decryption.
            """ + FINDING + SIGNATURE + SEE_ALSO;

    static final String EXTRACT = """

            The metadata of a table goes to DIRECTORY/TABLE/metadata.json. A directory has
            ~incomplete in its name until its contents are verified. After an interruption,
            remove DIRECTORY and start again.

            From an incremental backup, --file fetches and verifies only the pieces that
            hold the file, its checksum and the lists of files. From a full backup, it reads
            the whole shard.

            The JSON has backup_id, signature, directory, files and findings. Without
            --table, it also has failed_tables. With --file, it also has file.
            """ + FINDING + SIGNATURE + SEE_ALSO;

    static final String RESTORE = """

            After an interruption, run the same command again. Until then, the node does
            not start. That run restores the same backup, even if there is a newer one.

            The JSON has directory and result. The result is restored, or says why nothing
            was restored: not_empty or no_backups. After a restore, the JSON also has
            backup_id, timestamp, resumed, tables, kept_tables and set_aside. After a
            failure, it may have candidates, each with backup_id, timestamp, size_bytes and
            doubt.
            """ + SEE_ALSO;

    private HelpFooters() {}
}
