package dev.outrigger.backup.store.file;

import dev.outrigger.backup.store.FileLocation;
import dev.outrigger.backup.store.ObjectExistsException;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.RequestRepeater;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.backup.store.file.DiskErrors.Access;
import java.io.IOException;
import java.nio.file.Path;

/** Writes an object into a directory. Can repeat only the link: after a failed write, the system may have dropped earlier ones too. */
final class DirectorySink extends ObjectSink {

    private final ObjectName name;
    private final FileLocation location;
    private final Path target;
    private final TemporaryFile file;
    private final RequestRepeater repeater;

    DirectorySink(ObjectName name, FileLocation location, Path target, TemporaryFile file, RequestRepeater repeater) {
        super(name);
        this.name = name;
        this.location = location;
        this.target = target;
        this.file = file;
        this.repeater = repeater;
    }

    @Override
    protected void append(byte[] bytes, int offset, int length) throws IOException {
        try {
            file.write(bytes, offset, length);
        } catch (IOException e) {
            throw DiskErrors.translate(e, Access.WRITE, location);
        }
    }

    @Override
    protected StoredObject complete() throws IOException {
        try {
            file.force();
        } catch (IOException e) {
            throw DiskErrors.translate(e, Access.WRITE, location);
        }
        return repeater.send("link", again -> link());
    }

    private StoredObject link() throws IOException {
        try {
            if (!file.linkTo(target)) {
                throw new ObjectExistsException(name);
            }
            return FileVersion.of(target)
                    .orElseThrow(() ->
                            new StoreException(Kind.WAIT, "object: " + name + " is gone already (expected: to stay)"))
                    .toStoredObject(name);
        } catch (IOException e) {
            throw DiskErrors.translate(e, Access.WRITE, location);
        }
    }

    @Override
    protected void release(boolean committed) throws IOException {
        try {
            file.close();
        } catch (IOException e) {
            throw DiskErrors.translate(e, Access.WRITE, location);
        }
    }
}
