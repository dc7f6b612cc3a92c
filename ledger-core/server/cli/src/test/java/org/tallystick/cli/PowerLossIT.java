package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.api.Ledger;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;

/** What a command reports as written is on the disk, with its name. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class PowerLossIT extends Terminal {
    /** The files and directories that a command syncs. */
    private List<Path> syncedBy(String command) throws IOException {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            ok("a", command);
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.hasField("path") && event.getString("path") != null)
                .map(event -> Path.of(event.getString("path")))
                .toList();
    }

    @Test
    void aFileThatIsWrittenWholeAndThePeersOfAJoinAreSynced() throws Exception {
        ok("a", "init a");
        String id = member("id", "a", "create towns a/card.json");

        assertThat(syncedBy("keys --card card.json")).contains(directory);
        assertThat(syncedBy("join genesis.json " + id + " --peers breda.example:30303"))
                .contains(directory.resolve("a").resolve(SettingsFile.NAME));
    }

    @Test
    void theNameOfARestoredStoreIsSynced() throws IOException {
        Path home = directory.resolve("a");
        Map<Setting, String> alone =
                Map.of(Setting.DIRECTORY, home.toString(), Setting.DEVELOPMENT, "true", Setting.LISTEN, "127.0.0.1:0");
        try (Ledger ledger = new NodeSettings("", alone).builder(List.of()).open()) {
            ledger.operations().backup(directory.resolve("backup")).join();
        }
        Files.move(home.resolve("store"), directory.resolve("damaged"));

        assertThat(syncedBy("store restore backup")).contains(home);
    }
}
