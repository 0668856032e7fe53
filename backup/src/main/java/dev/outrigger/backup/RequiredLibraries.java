package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.internal.runtime.Library;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The libraries that backups need, and their lowest versions. */
final class RequiredLibraries {

    private RequiredLibraries() {}

    /**
     * Checks the libraries on the class path.
     *
     * @param roots decide which libraries are needed
     * @throws dev.outrigger.ops.UnsupportedLibraryException if some are missing; names them all
     */
    static void check(Collection<? extends Location> roots, boolean hasAgeKeys) {
        List<Library> needed = new ArrayList<>(List.of(
                new Library("zstd-jni", "com.github.luben.zstd.Zstd", "1.5.5-11"),
                new Library(
                        "commons-compress",
                        "org.apache.commons.compress.archivers.tar.TarArchiveInputStream",
                        "1.25")));
        // A host that uses directories only may exclude the AWS SDK, its largest dependency.
        if (roots.stream().anyMatch(S3Location.class::isInstance)) {
            needed.add(new Library(
                    "software.amazon.awssdk:s3, for locations s3://",
                    "software.amazon.awssdk.services.s3.S3Client",
                    "2.41"));
            needed.add(new Library(
                    "software.amazon.awssdk:apache5-client, for locations s3://",
                    "software.amazon.awssdk.http.apache5.Apache5HttpClient",
                    "2.41"));
        }
        if (hasAgeKeys) {
            needed.add(new Library(
                    "com.exceptionfactory.jagged:jagged-x25519, for encrypted backups",
                    "com.exceptionfactory.jagged.x25519.X25519KeyFactory",
                    "1.0.0"));
        }
        Library.requireAll(needed);
    }
}
