package dev.outrigger.internal.health;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.jspecify.annotations.Nullable;

/** A volume whose answers a test sets. */
final class FakeStore extends FileStore {

    private final String name;
    String type = "ext4";
    boolean readOnly;
    long sizeBytes = 100L << 20;
    long freeBytes = 50L << 20;
    int reads;
    Runnable onRead = () -> {};

    @Nullable
    Throwable failure;

    FakeStore(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public long getTotalSpace() {
        return sizeBytes;
    }

    @Override
    public long getUsableSpace() throws IOException {
        reads++;
        onRead.run();
        if (failure instanceof IOException e) {
            throw e;
        } else if (failure instanceof RuntimeException e) {
            throw e;
        } else if (failure instanceof Error e) {
            throw e;
        }
        return freeBytes;
    }

    @Override
    public long getUnallocatedSpace() {
        return freeBytes;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> view) {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(String view) {
        return false;
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> view) {
        return null;
    }

    @Override
    public Object getAttribute(String attribute) {
        throw new UnsupportedOperationException(attribute);
    }
}
