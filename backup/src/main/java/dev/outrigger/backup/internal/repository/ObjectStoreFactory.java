package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LocationNotAllowedException;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.internal.store.file.HardLinks;
import dev.outrigger.backup.internal.store.s3.PartBuffers;
import dev.outrigger.backup.internal.store.s3.S3Connection;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.backup.internal.store.s3.S3Store;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Opens the stores of allowed locations. All buckets share one client, which is created for the first of them and closed with this object.
 * Safe for use by many threads.
 */
public final class ObjectStoreFactory implements AutoCloseable {

    private final AllowedLocations allowedLocations;
    private final S3Settings settings;
    private final Path partDirectory;
    private final HardLinks links;
    private final LongSupplier nanoTime;

    // Guarded by this.
    private Optional<S3Connection> connection = Optional.empty();
    private boolean closed;

    /**
     * Creates no client yet.
     *
     * @param roots the allowed locations
     * @param settings of the S3 client, for roots that are buckets; also tells whether a directory may lack hard links
     * @param partDirectory for parts of large uploads that do not fit into memory; need not exist, and nobody else uses it
     */
    public ObjectStoreFactory(AllowedLocations roots, S3Settings settings, Path partDirectory, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.allowedLocations = roots;
        this.settings = settings;
        this.partDirectory = partDirectory;
        this.links = new HardLinks(!settings.unconditionalAllowed());
    }

    /**
     * Opens a store. Resolves the links of a directory, but does not connect to a server.
     *
     * @throws LocationNotAllowedException if it is not under a root
     * @throws IOException if the location cannot be checked, or the client cannot be created
     */
    public ObjectStore open(Location location) throws IOException {
        if (location instanceof FileLocation file) {
            return DirectoryStore.open(file, allowedLocations, links);
        }
        allowedLocations.check(location);
        return new S3Store(connection(), (S3Location) location);
    }

    private synchronized S3Connection connection() throws IOException {
        if (closed) {
            throw new StoreException(Kind.WAIT, "The node is shutting down.", "Try again after its restart.");
        }
        if (connection.isEmpty()) {
            PartBuffers buffers = new PartBuffers(partDirectory, PartBuffers.MAX_PARTS);
            connection = Optional.of(S3Connection.open(settings, buffers, S3Environment.ofProcess(), nanoTime));
        }
        return connection.get();
    }

    /** Closes the client. Open stores fail afterwards. */
    @Override
    public synchronized void close() {
        closed = true;
        if (connection.isPresent()) { // a method reference would load the AWS SDK, which may be missing
            connection.get().close();
        }
        connection = Optional.empty();
    }
}
