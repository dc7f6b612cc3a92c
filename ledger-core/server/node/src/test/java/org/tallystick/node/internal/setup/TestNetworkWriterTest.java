package org.tallystick.node.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.setup.TestNetworkWriter.Node;

@Tag("slow")
class TestNetworkWriterTest {
    private static final Node ASSEN = new Node("assen", Map.of(Setting.PEERS, "breda:1", Setting.KEEP_BLOCKS, "300"));
    private static final Node OBSERVER = new Node("breda", false, Map.of());

    @TempDir
    private Path directory;

    @Test
    void eachDirectoryHasTheSettingsAndTheKeysOfItsEntryInTheGenesis() throws IOException {
        Genesis genesis = new TestNetworkWriter(directory, "towns").write(List.of(ASSEN, OBSERVER));

        try (NodeSettings assen = NodeSettings.load(directory.resolve("assen"), Map.of());
                NodeSettings breda = NodeSettings.load(directory.resolve("breda"), Map.of())) {
            assertThat(assen.given()).containsAllEntriesOf(ASSEN.settings());
            assertThat(breda.genesis()).isEqualTo(genesis);
            assertThat(genesis.validators().validators()).containsExactly(assen.validator("assen"));
            assertThat(genesis.nodes()).containsExactly(breda.identity().nodeId());
            assertThat(genesis.governance().orElseThrow().governors())
                    .containsExactly(new Governor(
                            "assen",
                            AccountCodec.idOf(assen.account().publicKey()),
                            assen.recoveryKey(false).publicKey()));
            assertThat(assen.secret(Setting.PASSPHRASE_FILE)).isNotEqualTo(breda.secret(Setting.PASSPHRASE_FILE));
        }
    }

    @Test
    void anEngineThatCannotChangeItsValidatorsGetsNoGovernors() throws IOException {
        Genesis genesis = new TestNetworkWriter(directory, "towns")
                .engine(new PowEngine(), List.of())
                .write(List.of(ASSEN));

        assertThat(genesis.engine()).isEqualTo("pow");
        assertThat(genesis.governance()).isEmpty();
    }

    @Test
    void nothingIsWrittenIfANodeExists() throws IOException {
        TestNetworkWriter writer = new TestNetworkWriter(directory, "towns");
        writer.writeNode(OBSERVER);

        assertThatThrownBy(() -> writer.write(List.of(ASSEN, OBSERVER))).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(directory.toFile().list()).containsExactly("breda");
    }
}
