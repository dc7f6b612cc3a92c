package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.model.PublicKey;

/** The retention class of the guide, which names no cancellation period. */
class DefaultRetentionIT extends CustodianClusterFixture {
    @Override
    void defineClass(AccountClient controller, List<PublicKey> nodeKeys, Instant until) {
        DataClass benefits = new DataClass("town", "benefits");
        controller.call(new SetClass(benefits, 7 * 365, nodeKeys)).join();
        controller
                .call(new AllowReading(benefits, new ReadGrant("caseworker", "assessment", until)))
                .join();
    }

    @Test
    void anOrderWaitsFor72Hours() {
        assertThat(node(TOWN).query(new RulesOf(BENEFITS)).join().cancellationHours())
                .isEqualTo(72);

        long order = erase(claim(10));

        var receipt = node(TOWN).query(new ReceiptOf(order)).join().orElseThrow();
        assertThat(Duration.between(receipt.order().at(), receipt.order().dueAt()))
                .hasHours(72);
        cancelOrder(order);
    }
}
