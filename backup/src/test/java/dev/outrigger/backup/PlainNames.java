package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Lets tests name the files of incremental backups without their random suffixes. */
public final class PlainNames {

    private PlainNames() {}

    /** Removes the suffixes of all names in a text. */
    public static String of(String text) {
        return text.replaceAll("~[a-z][0-9a-z]{5}(?=[.-])", "");
    }

    /** Returns the only stored file with a plain name. */
    public static ObjectName find(MemoryStore store, String plain) throws IOException {
        List<ObjectName> found = new ArrayList<>();
        store.newClient().forEach("", object -> found.add(object.name()));
        found.removeIf(name -> !of(name.value()).equals(plain));
        assertThat(found).as(plain).hasSize(1);
        return found.get(0);
    }
}
