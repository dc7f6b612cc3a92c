package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.node.Notebook;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.support.AtomicFiles;

/** The command {@code store restore} with the certificates of each engine. */
@Timeout(300)
class RestoreCommandIT {
    @TempDir
    private Path directory;

    private String restore(Path backup) {
        StringWriter output = new StringWriter();
        new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.empty())
                .execute("-d", directory.toString(), "store", "restore", backup.toString());
        return output.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bft", "poa", "pow"})
    void anEditedBackupLeavesNothingAndTheOriginalIsRestored(String engine) throws IOException {
        Path backup = directory.resolve("backup");
        Bytes settings =
                engine.equals("pow") ? PowSettings.of(2, 10, 10_000, 100).encode() : Bytes.EMPTY;
        try (LocalCluster cluster = LocalCluster.in(directory)
                .validators(1)
                .engine(EngineRegistry.load().named(engine))
                .genesis(genesis -> genesis.parameters(
                        Parameters.DEFAULT.toBuilder().engineSettings(settings).build()))
                .contract(new Notebook())
                .create()
                .startAll()) {
            cluster.node(0)
                    .account(cluster.accountKey("author"))
                    .call(new Notebook.WritePage(1, "100 euros"))
                    .join();
            cluster.node(0).operations().backup(backup).join();
        }
        byte[] edited = Files.readString(backup, StandardCharsets.ISO_8859_1)
                .replace("100 euros", "900 euros")
                .getBytes(StandardCharsets.ISO_8859_1);
        Sha256.hash(Arrays.copyOf(edited, edited.length - Hash.SIZE)).copyTo(edited, edited.length - Hash.SIZE);
        Files.writeString(directory.resolve(SettingsFile.NAME), "");

        assertThat(restore(Files.write(directory.resolve("edited"), edited))).contains("was modified");
        assertThat(AtomicFiles.namesIn(directory)).doesNotContain("store", "restoring");
        assertThat(restore(backup)).contains("Restored");
    }
}
