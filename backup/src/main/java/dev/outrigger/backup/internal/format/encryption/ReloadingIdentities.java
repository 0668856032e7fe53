package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.secrets.SecretValue;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the private keys of a node each time, so that they can come and go without a restart. Safe for use by many threads. */
public final class ReloadingIdentities implements Supplier<Identities> {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String SUPPLIER = "The host's supplier of private keys (decryptWith)";
    private static final int MAX_CAUSES = 10;

    private final Supplier<Identities> source;
    private final Optional<KeyFile> file;
    private final AtomicReference<Status> last = new AtomicReference<>(Status.FINE);

    /**
     * The {@linkplain Identities#notes notes} and the {@linkplain Identities#fault fault} of one reading, without its keys.
     *
     * @param publicKeys of the private keys that were read, sorted
     */
    public record Status(List<String> notes, Optional<String> fault, List<String> publicKeys) {

        public static final Status FINE = new Status(List.of(), Optional.empty(), List.of());

        private static Status of(Identities identities) {
            return new Status(identities.notes(), identities.fault(), identities.recipients());
        }

        /** Tells whether there are private keys and recipients, and no key belongs to a recipient. */
        public boolean fitsNoneOf(Recipients recipients) {
            return recipients.encrypt() && !publicKeys.isEmpty() && Collections.disjoint(publicKeys, recipients.keys());
        }
    }

    private ReloadingIdentities(Supplier<Identities> source, Optional<KeyFile> file) {
        this.source = source;
        this.file = file;
    }

    public static ReloadingIdentities inFile(KeyFile file) {
        TimedKeyReader reader = TimedKeyReader.repeating(file);
        return new ReloadingIdentities(() -> read(reader), Optional.of(file));
    }

    public static ReloadingIdentities suppliedBy(Supplier<SecretValue> host) {
        return new ReloadingIdentities(() -> ask(host), Optional.empty());
    }

    /** Returns the keys, or why there are none now. */
    @Override
    public Identities get() {
        try {
            return atStart();
        } catch (IllegalArgumentException | IllegalStateException e) {
            return logged(Identities.unusable(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Returns the keys for the start of the node. An unusable identity file never prevents the start, since only restores need it.
     *
     * @throws IllegalArgumentException if the supplier of the host returns malformed keys
     */
    public Identities atStart() {
        return logged(source.get());
    }

    /** Returns the file, unless its last reading has failed: its volume may hang. */
    public Optional<KeyFile> usableFile() {
        return file.filter(any -> Objects.requireNonNull(last.get()).fault().isEmpty());
    }

    /** Reads a file again. Asks a supplier again only if its last keys were unusable or fit no recipient. */
    public Status status(Recipients recipients) {
        return statusUnless(known -> known.fault().isEmpty() && !known.fitsNoneOf(recipients));
    }

    /** Reads the keys again, unless they come from a supplier whose last answer was good. A supplier may have to call another service. */
    private Status statusUnless(Predicate<Status> isGood) {
        Status known = Objects.requireNonNull(last.get());
        return file.isEmpty() && isGood.test(known) ? known : Status.of(get());
    }

    /**
     * Tells whether this source has the same keys now as a file that the node does not use. That is assumed while that file has none, or a
     * supplier has none: keys may come and go.
     */
    public boolean hasKeysOf(ReloadingIdentities unused) {
        if (file.isPresent() && unused.file.filter(file.get()::hasPathOf).isPresent()) {
            return true;
        }
        List<String> wanted = unused.source.get().recipients();
        if (wanted.isEmpty()) {
            return true;
        }
        List<String> own =
                statusUnless(known -> known.publicKeys().equals(wanted)).publicKeys();
        return own.equals(wanted) || (file.isEmpty() && own.isEmpty());
    }

    private static Identities read(TimedKeyReader reader) {
        try {
            return Identities.parse(List.of(reader.read().text()));
        } catch (FileNotFoundException e) {
            return Identities.absent(String.valueOf(e.getMessage()));
        } catch (IOException | UnusableFileException e) {
            return Identities.unusable(String.valueOf(e.getMessage()));
        }
    }

    private static Identities ask(Supplier<SecretValue> host) {
        String text;
        try {
            text = host.get().reveal();
        } catch (Exception e) {
            return afterFailure(e);
        }
        return Identities.parse(text);
    }

    /** Interprets an exception, by which a supplier says that it has no key. Goes by the exception's type, since its message may quote a key. */
    private static Identities afterFailure(Exception failure) {
        Throwable cause = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .reduce(failure, (outer, inner) -> inner);
        if (cause instanceof CharacterCodingException) {
            return Identities.unusable(
                    SUPPLIER + " has read bytes of another encoding, such as UTF-16. Save its file as UTF-8.");
        }
        if (cause instanceof AccessDeniedException denied) {
            return Identities.unusable(IoCause.DENIED.explain(SUPPLIER + " cannot read " + denied.getFile()));
        }
        if (failure instanceof UnusableFileException && !(cause instanceof NoSuchFileException)) {
            return Identities.unusable(Sentences.join(
                    SUPPLIER + " has failed", String.valueOf(failure.getMessage()))); // Never has any of the content.
        }
        LOG.debug("{} has thrown {}", SUPPLIER, cause.getClass().getName());
        return Identities.absent(
                SUPPLIER + " has returned nothing, or has failed. Check the place from which it gets them.");
    }

    /** Logs only changes, since the status page asks every few seconds. */
    private Identities logged(Identities identities) {
        Status now = Status.of(identities);
        if (!now.equals(last.getAndSet(now))) {
            now.fault().ifPresent(fault -> LOG.warn("This node cannot decrypt backups now. {}", fault));
            for (String note : now.notes()) {
                if (identities.recipients().isEmpty()) {
                    LOG.info("This node has no key to decrypt backups now. {}", note);
                } else {
                    LOG.warn("{}", note);
                }
            }
        }
        return identities;
    }
}
