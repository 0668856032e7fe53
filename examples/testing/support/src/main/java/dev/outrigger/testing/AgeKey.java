package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A pair of keys that age-keygen has made for tests. They protect nothing. */
public record AgeKey(String recipient, String identity) {

    public static final AgeKey FIRST = new AgeKey(
            "age1ml0z6x60r3f7zuhs9pmysgvv4wmyrlm50k344gn9rcz9fj5tc5ls6q0psv",
            "AGE-SECRET-KEY-17ZC5PKNMANZQK45MHSVK6VV2UD8WE7L3MGKRNJXZF9C0DE4CLDUSJ6SW9P");
    public static final AgeKey SECOND = new AgeKey(
            "age144tc7rwc4c38xpszs35qkn3v8uu9mt45psegajsqxn9huw7xtvlsrrtgs0",
            "AGE-SECRET-KEY-1VRHZWF3PAVHLP92KRURQ9ZJS282WN2ANJ5F6NAVFZMQZJ379RQ2QZ2RG5Z");

    /** Returns the text of the file that age-keygen writes. */
    public String fileText() {
        return "# created: 2026-01-01T00:00:00Z\n# public key: " + recipient + "\n" + identity + "\n";
    }

    /** Writes that file, and returns its path. */
    public Path writeTo(Path file) throws IOException {
        return Files.writeString(file, fileText());
    }
}
