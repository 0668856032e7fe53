package dev.outrigger.internal.probe;

/**
 * Identifies a verdict, not the bytes of a response: a changed age does not change the tag. Immutable.
 *
 * @param probe the name of the probe
 * @param verdict the value that is compared
 * @param number incremented for each new verdict; starts with the time of the first report, so that the tags of an
 *     earlier process do not match
 */
record VerdictETag(String probe, Object verdict, long number) {

    VerdictETag next(Object newVerdict) {
        return verdict.equals(newVerdict) ? this : new VerdictETag(probe, newVerdict, number + 1);
    }

    /** Returns the value of the {@code ETag} header. */
    String headerValue() {
        return "W/" + opaqueTag();
    }

    /** Tells whether a value of {@code If-None-Match} contains this tag. */
    boolean matches(String ifNoneMatch) {
        for (String tag : ifNoneMatch.split(",", -1)) {
            String trimmed = tag.trim();
            if (trimmed.equals(headerValue()) || trimmed.equals(opaqueTag())) {
                return true;
            }
        }
        return false;
    }

    private String opaqueTag() {
        return '"' + probe + "-" + number + '"';
    }
}
