package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node's directory as sudo and volumes that are not mounted leave it. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class DirectoryMistakesTest extends Terminal {
    @Test
    void aLinkToAbsentSettingsIsNotReadAsEmpty() throws IOException {
        Path home = Files.createDirectory(directory.resolve("a"));
        Files.createSymbolicLink(home.resolve(Tallystick.FILE), directory.resolve("unmounted/settings"));

        assertThat(type("a", "run").err()).contains("is a link to a file that does not exist");
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void rootWritesNeitherIntoTheDirectoryNorIntoTheStoreOfAnotherUser() throws IOException {
        giveAway(Files.createDirectory(directory.resolve("a")));
        assertThat(type("a", "init a").err()).contains("run this command as that user");
        assertThat(directory.resolve("a")).isEmptyDirectory();

        giveAway(Files.createDirectories(directory.resolve("b/store")));
        Files.createFile(directory.resolve("b/node.p12"));
        assertThat(type("b", "verify").err()).contains("run this command as that user");
    }

    private static void giveAway(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", 65_534);
    }
}
