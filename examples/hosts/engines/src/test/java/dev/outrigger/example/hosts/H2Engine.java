package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.mvstore.MVStoreTool;

final class H2Engine extends SqlEngine {

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.h2(store.tables(), store.lock);
    }

    @Override
    Connection connect(Path directory) throws SQLException {
        return DriverManager.getConnection("jdbc:h2:file:" + directory.resolve("app"));
    }

    @Override
    void checkIntegrity(Path directory) {
        String error = MVStoreTool.info(directory.resolve("app.mv.db").toString(), Writer.nullWriter());
        assertThat(error).isNull();
    }

    @Override
    public String[] lockedFiles() {
        return new String[] {"app.mv.db"};
    }

    @Override
    public String toString() {
        return "H2";
    }
}
