package dev.outrigger.backup.directory;

import dev.outrigger.backup.internal.directory.DirectorySettings;

/** Gives the tests of other packages the settings that a host cannot change. */
public final class BuilderSettings {

    private BuilderSettings() {}

    public static DirectorySettings of(DirectoryTablesBuilder builder) {
        return builder.settings;
    }
}
