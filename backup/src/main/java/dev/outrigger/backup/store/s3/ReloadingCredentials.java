package dev.outrigger.backup.store.s3;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/**
 * Chooses among the profile and the sources after it, and chooses again when the AWS files change. Other programs rotate the keys in these
 * files, or write them only after the start. Safe for use by many threads.
 */
final class ReloadingCredentials {

    private final List<Path> files =
            List.of(ProfileFileLocation.credentialsFilePath(), ProfileFileLocation.configurationFilePath());

    // Guarded by this.
    private CredentialChain chain;
    private CredentialSource source;
    private List<Stamp> stamps = List.of();

    /** Whether the source only reports that the files cannot be used, and so is not that of the chain. Guarded by this. */
    private boolean isUnusable;

    /** Whether the latest request has got credentials. */
    private volatile boolean works;

    /** The files are parsed only after a change, because the SDK logs their flaws each time. */
    private record Stamp(long modified, long bytes, boolean isReadable) {

        static Stamp of(Path path) {
            File file = path.toFile();
            return new Stamp(file.lastModified(), file.length(), file.canRead());
        }
    }

    private ReloadingCredentials(CredentialChain chain) {
        this.chain = chain;
        this.source = new ProfileCredentials(chain).find().orElseGet(chain::afterProfile);
    }

    static CredentialSource of(CredentialChain chain) {
        ReloadingCredentials credentials = new ReloadingCredentials(chain);
        return new CredentialSource(
                credentials::resolve, CredentialChain.withoutKeys().explanation(), credentials::release);
    }

    private AwsCredentials resolve() {
        try {
            AwsCredentials credentials = current().resolve();
            works = true;
            return credentials;
        } catch (RuntimeException e) {
            works = false;
            throw e;
        }
    }

    private CredentialSource current() {
        List<Stamp> now = files.stream().map(Stamp::of).toList();
        synchronized (this) {
            if (!now.equals(stamps)) {
                stamps = now;
                reload();
            }
            return source;
        }
    }

    /** A source that works gives way only to another one in the profile, since a file is empty or cut off while it is rewritten. */
    private synchronized void reload() {
        try {
            AwsProfile profile = AwsProfile.load();
            if (profile.equals(chain.profile()) && !isUnusable) {
                return;
            }
            CredentialChain next = new CredentialChain(chain.environment(), profile, chain.sts());
            Optional<CredentialSource> found =
                    works && profile.isMissing() ? Optional.empty() : new ProfileCredentials(next).find();
            if (found.isPresent() || !works) {
                replace(found.orElseGet(next::afterProfile));
                chain = next;
                isUnusable = false;
            }
        } catch (MalformedAwsSettingsException e) {
            if (!works) {
                replace(CredentialSource.broken(e.diagnosis(), e));
                isUnusable = true;
            }
        } catch (NoClassDefFoundError e) {
            replace(CredentialSource.broken(chain.withoutSts(), e));
            isUnusable = true;
        }
    }

    private synchronized void replace(CredentialSource next) {
        release();
        source = next;
    }

    private synchronized void release() {
        source.release().run();
    }
}
