package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.families.FamilyOperations.ListErasures;

/** The neighbour takes over a town of this test's own, while the old server keeps its files. */
@Timeout(600)
class TakeoverIT {
    private final DemoTown town;

    TakeoverIT(@TempDir Path directory) throws IOException {
        town = DemoTown.start(directory);
    }

    @AfterEach
    void end() {
        town.close();
    }

    @Test
    void nothingIsLostAndNoReceiptSaysThatAllHaveErased() throws IOException {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Overname"));
        Resident stays = Residents.household(town, scheme);
        Resident leaves = Residents.household(town, scheme);
        Path oldServer = town.home(DemoTown.TOWN);

        town.takeOver();

        assertThat(oldServer.resolve("attachments")).isNotEmptyDirectory();
        assertThat(Residents.resident(town, stays.id())).isEqualTo(stays);
        Residents.activate(town, stays, scheme);
        FamiliesDesk.erase(town, leaves.id());
        town.advance(Duration.ofDays(4));
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(receipts())
                        .isNotEmpty()
                        .allMatch(receipt -> receipt.missing().isEmpty()));
        assertThat(receipts())
                .noneMatch(ErasureReceipt::isComplete)
                .allSatisfy(receipt -> assertThat(receipt.withLoss())
                        .extracting(Custodian::organisation)
                        .containsExactly(DemoTown.TOWN));
    }

    private List<ErasureReceipt> receipts() {
        return town.officer(0).call(new ListErasures(Optional.empty()));
    }
}
