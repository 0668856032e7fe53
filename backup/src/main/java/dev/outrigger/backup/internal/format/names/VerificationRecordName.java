package dev.outrigger.backup.internal.format.names;

import dev.outrigger.backup.internal.format.names.RepositoryFileName.BackupRecordName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name of the stored result of a verification, such as {@code b1-cluster-damaged-20261121T120000Z-0123456789abcdef.json}. A listing of
 * the names is enough to know which backups are damaged.
 *
 * <p>No two results have the same name. So a process that was paused can neither replace nor remove a result that it does not know.
 *
 * @param time when the verification ended, in whole seconds
 * @param random 16 hexadecimal digits
 */
public record VerificationRecordName(BackupId id, Outcome outcome, Instant time, String random)
        implements BackupRecordName {

    /** Of several results of the same backup, the greatest one is valid: any damage, or else the last verification. */
    public static final Comparator<VerificationRecordName> VALIDITY = Comparator.comparing(
                    (VerificationRecordName name) -> name.outcome().isFine() ? Outcome.VERIFIED : name.outcome())
            .thenComparing(VerificationRecordName::time)
            .thenComparing(VerificationRecordName::random);

    private static final Pattern PATTERN = Pattern.compile(
            "(.+)-cluster-(" + Stream.of(Outcome.values()).map(Outcome::label).collect(Collectors.joining("|"))
                    + ")-([0-9]{8}T[0-9]{6}Z)-([0-9a-f]{16})\\.json");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** What a verification found. The order matters for {@link #VALIDITY}. */
    public enum Outcome {
        /**
         * The verifying node could not read the manifest: it is corrupt, or that node has another key or an older version. This says nothing
         * about the other files, and each node sees for itself whether it can read a manifest.
         */
        UNREADABLE,
        /** All files have the right length and hash. Nothing was unpacked: the node had no key, or has read a newer backup of the series. */
        VERIFIED_STORED,
        /** All files are undamaged. */
        VERIFIED,
        /** All files are undamaged, and the host has opened the tables in a test restore. */
        VERIFIED_BY_RESTORE,
        /** Some files are missing or corrupt. */
        DAMAGED;

        /** Tells whether all files are undamaged. */
        public boolean isFine() {
            return this == VERIFIED_STORED || this == VERIFIED || this == VERIFIED_BY_RESTORE;
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static VerificationRecordName create(BackupId id, Outcome outcome, Instant time, RandomGenerator random) {
        return new VerificationRecordName(id, outcome, time, HexFormat.of().toHexDigits(random.nextLong()));
    }

    /** Parses the name of a result; empty for other files. */
    public static Optional<VerificationRecordName> of(ObjectName name) {
        // Every file at a location is tried, and most have no such part.
        if (!name.value().contains("-cluster-")) {
            return Optional.empty();
        }
        Matcher matcher = PATTERN.matcher(name.value());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            Instant time = TIME.parse(matcher.group(3), Instant::from);
            Outcome outcome = Outcome.valueOf(matcher.group(2).toUpperCase(Locale.ROOT));
            return BackupNames.parseId(matcher.group(1))
                    .map(id -> new VerificationRecordName(id, outcome, time, matcher.group(4)));
        } catch (DateTimeException e) {
            return Optional.empty(); // not written by this library
        }
    }

    @Override
    public ObjectName file() {
        return new ObjectName(id + "-cluster-" + outcome.label() + "-" + TIME.format(time) + "-" + random + ".json");
    }
}
