package dev.outrigger.backup.internal.store.s3;

import java.io.File;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/**
 * Chooses among the profile and the sources after it, and chooses again when the AWS files change. Other programs rotate the keys in these
 * files, or write them only after the start, which the SDK would not notice. Safe for use by many threads.
 */
final class ReloadingCredentials {

    private final List<File> files = AwsProfile.AwsFile.ofProcess().stream()
            .map(file -> file.path().toFile())
            .toList();

    // Guarded by this.
    private CredentialChain chain;
    private CredentialSource source;
    private List<Stamp> stamps = List.of();

    /** Whether the latest request has got credentials. */
    private volatile boolean works;

    /** The files are parsed only after a change, because the SDK logs their flaws each time. */
    private record Stamp(long modified, long bytes, boolean isReadable) {}

    private ReloadingCredentials(CredentialChain chain) throws MalformedAwsSettingsException {
        this.chain = chain;
        this.source = chain.profileOrLater();
    }

    static CredentialSource of(CredentialChain chain) throws MalformedAwsSettingsException {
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
        List<Stamp> now = files.stream()
                .map(file -> new Stamp(file.lastModified(), file.length(), file.canRead()))
                .toList();
        synchronized (this) {
            if (!now.equals(stamps)) {
                stamps = now;
                reload(AwsProfile.load());
            }
            return source;
        }
    }

    /** A source that works gives way only to another one in the profile, since a file is empty or cut off while it is rewritten. */
    private synchronized void reload(AwsProfile profile) {
        boolean isUsable = profile.flaws().isEmpty() && ProfileCredentials.isSetUp(profile);
        if (profile.equals(chain.profile()) || (works && !isUsable)) {
            return;
        }
        release();
        chain = new CredentialChain(chain.environment(), profile, chain.sts());
        try {
            source = chain.profileOrLater();
        } catch (MalformedAwsSettingsException e) {
            source = CredentialSource.broken(e.diagnosis(), e);
        }
    }

    private synchronized void release() {
        source.release().run();
    }
}
