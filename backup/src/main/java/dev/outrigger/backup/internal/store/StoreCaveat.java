package dev.outrigger.backup.internal.store;

/** A property of a store that lets backups work, but costs money or limits them. */
public enum StoreCaveat {
    /** A deletion only hides an object. */
    KEEPS_VERSIONS(
            "The bucket keeps versions, so a deletion frees no space until a lifecycle rule expires noncurrent versions."),
    /** Unfinished writes cannot be found. */
    HIDES_UPLOADS(
            "Open uploads cannot be listed, so the parts that a killed node has uploaded stay and cost money. Grant"
                    + " s3:ListBucketMultipartUploads, or let a lifecycle rule abort incomplete uploads."),
    /** Only a listing that fits on one page can be trusted. */
    LISTS_UNSORTED("The store does not list names in ascending order, so listings fail at a location with more than"
            + " 1,000 objects. " + StoreCaveat.SORT_REMEDY);

    /** What to do about a store that lists in another order. */
    public static final String SORT_REMEDY =
            "Copy the backups to a bucket that sorts its listings by name, and use that one.";

    private final String warning;

    StoreCaveat(String warning) {
        this.warning = warning;
    }

    /** Returns what it costs and what to do, in whole sentences. */
    public String warning() {
        return warning;
    }
}
