package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.PublicKey;

class NodeSettingsTest {
    @TempDir
    private Path directory;

    private NodeSettings holdingFor(String organisations) {
        return new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.toString(),
                        Setting.DEVELOPMENT,
                        "true",
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        Setting.HOLD_FOR,
                        organisations));
    }

    @Test
    void aNodeConsentsToWholeNamesAndNotToTheirWords() {
        NodeSettings settings = holdingFor("Bergen op Zoom , Den Haag,");
        try (Ledger ledger = settings.builder(List.of()).open()) {
            PublicKey node = ledger.nodeId().key();
            SetClass naming = new SetClass(new DataClass("developer", "bills"), 1, 0, List.of(node));
            settings.client(ledger)
                    .call(new GovernanceContract.Propose(ledger.governance().proposal(naming)))
                    .join()
                    .resultOrThrow();

            List<String> consents = await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> ledger.query(new DutiesOf(AccountCodec.idOf(node)))
                                    .join()
                                    .holdsFor(),
                            signed -> !signed.isEmpty());
            assertThat(consents).containsExactly("Bergen op Zoom", "Den Haag", "developer");
        }
        assertThatThrownBy(() -> holdingFor("Assen # not Breda").builder(List.of()))
                .hasMessageContaining("change hold-for");
    }
}
