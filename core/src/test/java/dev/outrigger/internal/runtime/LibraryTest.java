package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.ops.UnsupportedLibraryException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LibraryTest {

    private static final Library SLF4J = new Library("slf4j-api", "org.slf4j.Logger", "1.7.26");
    private static final Library ZSTD = new Library("zstd-jni", "com.github.luben.None", "1.5.5-11");

    @Test
    void allMissingLibrariesAreNamed() {
        assertThatThrownBy(() -> Library.requireAll(List.of(ZSTD, SLF4J, new Library("other", "a.None", "2"))))
                .isInstanceOf(UnsupportedLibraryException.class)
                .hasMessage("The class path lacks zstd-jni. Add version 1.5.5-11 or newer to the application."
                        + " The class path lacks other. Add version 2 or newer to the application.");
    }

    @Test
    void aMissingMethodIsNamedWithTheVersionsThatAreNeeded() {
        LinkageError error = new NoSuchMethodError("org.slf4j.Logger.atInfo()");

        assertThat(Library.unlinked(error, List.of(SLF4J, ZSTD)))
                .hasCause(error)
                .hasMessageContainingAll("org.slf4j.Logger.atInfo()", "at least slf4j-api 1.7.26, zstd-jni 1.5.5-11.");
    }
}
