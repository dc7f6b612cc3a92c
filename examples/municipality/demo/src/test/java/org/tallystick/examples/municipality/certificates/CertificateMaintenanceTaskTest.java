package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.certificates.contract.CertificateRecords.Everything;

class CertificateMaintenanceTaskTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    private List<String> health() {
        counter.service.runTasks();
        return counter.service.health();
    }

    @Test
    void healthWarnsAMonthBeforeTheKeyStopsSigningUntilThereIsAnother() {
        assertThat(health()).isEmpty();
        counter.advanceDays(71);
        assertThat(health()).singleElement().asString().contains("signs until 2027-06-09");
        counter.advanceDays(30);
        assertThat(health()).singleElement().asString().contains("no key that can sign");

        counter.admitKey();

        assertThat(health()).isEmpty();
    }

    @Test
    void anExpiredKeysListLeavesTheKnowledgeWithOneBlock() {
        counter.advanceDays(201);
        long height = counter.ledger.harness().nextHeight();

        counter.service.runTasks();
        counter.service.runTasks();

        assertThat(counter.kit.query(new Everything()).keys().get(0).statusPages())
                .isEmpty();
        assertThat(counter.ledger.harness().nextHeight()).isEqualTo(height + 1);
    }

    @Test
    void onlyALedgerThatHasBeenSilentForOverAnHourGetsABlock() {
        TownCatalogue catalogue = TownCatalogue.of(counter.kit);

        assertThat(CertificateMaintenanceTask.needsBlock(
                        catalogue, catalogue.now().minusSeconds(3_600)))
                .isFalse();
        assertThat(CertificateMaintenanceTask.needsBlock(
                        catalogue, catalogue.now().minusSeconds(3_601)))
                .isTrue();
    }
}
