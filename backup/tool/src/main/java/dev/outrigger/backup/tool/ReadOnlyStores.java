package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.internal.store.s3.PartBuffers;
import dev.outrigger.backup.internal.store.s3.S3Connection;
import dev.outrigger.backup.internal.store.s3.S3Environment;
import dev.outrigger.backup.internal.store.s3.S3Store;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Opens stores for reading. Unlike a node, it has no roots, probes nothing and removes no leftovers. Used by one thread. */
final class ReadOnlyStores implements AutoCloseable {

    private final StoreAddress address;
    private final S3Environment environment;
    private final LongSupplier nanoTime;

    private @Nullable S3Connection connection;

    ReadOnlyStores(StoreAddress address, S3Environment environment, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.address = address;
        this.environment = environment;
    }

    /** Returns a store, which holds nothing that must be closed. */
    ReadOnlyStore open(Location location) throws IOException {
        if (location instanceof FileLocation directory) {
            return new ReadOnlyStore(new DirectoryStore(directory, AllowedLocations.of(List.of(directory))));
        }
        if (connection == null) {
            connection = connect();
        }
        return new ReadOnlyStore(new S3Store(connection, (S3Location) location));
    }

    private S3Connection connect() throws IOException {
        Map<String, Optional<String>> hidden = new HashMap<>();
        try {
            // Only an upload would use the buffers and their directory.
            return S3Connection.open(
                    settings(), new PartBuffers(Path.of("unused"), 1), environment, nanoTime, property -> {
                        hidden.put(property, Optional.ofNullable(System.setProperty(property, "")));
                        return true;
                    });
        } finally {
            // Otherwise another try would miss that a file is malformed.
            hidden.forEach((property, before) -> before.ifPresentOrElse(
                    value -> System.setProperty(property, value), () -> System.clearProperty(property)));
        }
    }

    /** Searches for backups below a location. There is no time limit, since the operator can stop the tool. */
    SublocationsWithBackups below(Location location) throws IOException {
        return SublocationsWithBackups.search(this::open, location, () -> true);
    }

    private S3Settings settings() {
        // Unlike a node, the tool uses the profile's region even with an explicit endpoint, as the AWS CLI does.
        Optional<String> named = address.region().isPresent() ? address.region() : environment.regionOrThatOfProfile();
        try {
            S3Settings.Builder given = S3Settings.builder();
            address.endpoint().map(URI::create).ifPresent(given::endpoint);
            named.ifPresent(given::region);
            return given.build();
        } catch (IllegalArgumentException e) {
            // Omits the cause, which may quote a password.
            throw new ToolException(
                    ExitCode.USAGE,
                    "The endpoint or the region of the store is malformed. Give http://host:port or https://host:port"
                            + " in --s3-endpoint, and a name such as us-east-1 in --s3-region.");
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
