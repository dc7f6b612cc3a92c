package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PersonalDataSearchTest {
    private static final List<String> PERSONAL = List.of("Zoë Öztürk", "999000019");

    @Test
    void aTextIsFoundAnywhereButInALongerNumber() {
        TextSearch search = new TextSearch(PERSONAL);
        assertThat(search.count("Zoë Öztürk, bsn999000019;999000019")).isEqualTo(3);
        assertThat(search.count("Zoe Öztürk 4c83999000019be1a 1799900001912")).isZero();
    }

    @Test
    void logsAndCompressedDatabasesAreSearched(@TempDir Path directory) throws IOException, SQLException {
        Files.writeString(directory.resolve("node.log"), "refused 999000019");
        Files.writeString(directory.resolve("other.log"), "refused");
        try (Connection database =
                        DriverManager.getConnection("jdbc:h2:" + directory.resolve("lists") + ";COMPRESS=TRUE");
                PreparedStatement create =
                        database.prepareStatement("create table names as select 'Zoë Öztürk' as name")) {
            create.execute();
        }

        PersonalDataSearch search = new PersonalDataSearch(PERSONAL);
        search.inFiles(directory);
        assertThat(search.findings())
                .containsEntry("node.log", 1L)
                .containsEntry("SQL in lists.mv.db", 1L)
                .doesNotContainKey("other.log");
    }
}
