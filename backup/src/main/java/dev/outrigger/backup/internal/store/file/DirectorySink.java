package dev.outrigger.backup.internal.store.file;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.LostUploadException;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.file.DiskErrors.Access;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Writes an object into a directory. Retries only the step that names it: after a failed write, the system may have dropped earlier data too. */
final class DirectorySink extends ObjectSink {

    private final ObjectName name;
    private final FileLocation location;
    private final Path target;
    private final TemporaryFile file;
    private final HardLinks links;
    private final RequestRepeater repeater;

    DirectorySink(
            ObjectName name,
            FileLocation location,
            Path target,
            TemporaryFile file,
            HardLinks links,
            RequestRepeater repeater) {
        super(name);
        this.name = name;
        this.location = location;
        this.target = target;
        this.file = file;
        this.links = links;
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
        return repeater.send("link", this::link);
    }

    /**
     * Gives the file its final name. If the file is missing on a retry, the upload is lost: a cleanup removes the files of an attempt that has lost
     * its lock. An unmounted disk also makes files seem missing, but the repeater does not retry before the disk is back.
     */
    private StoredObject link(boolean again) throws IOException {
        Diagnosis gone = new Diagnosis(
                "The file " + name + " at " + location + " was removed while it was written.",
                "Try again. If that recurs, check that the disk stays mounted, and that no other program deletes files there.");
        try {
            if (!file.publishAs(target, links)) {
                throw new ObjectExistsException(name);
            }
            return links.versionOf(target, file.calls())
                    .orElseThrow(() -> again
                            ? new LostUploadException(gone, location, null)
                            : new StoreException(Kind.WAIT, gone, null))
                    .toStoredObject(name);
        } catch (IOException e) {
            throw again && e instanceof NoSuchFileException
                    ? new LostUploadException(gone, location, e)
                    : DiskErrors.translate(e, Access.WRITE, location);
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
