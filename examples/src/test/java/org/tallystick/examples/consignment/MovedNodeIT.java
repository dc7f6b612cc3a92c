package org.tallystick.examples.consignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.members.MembersContract.AdmitNode;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.examples.consignment.Consignments.Price;
import org.tallystick.examples.consignment.Consignments.Ship;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;

/** The governors move the receiver's node to the carrier, while it has rows that are derived from private data. */
@Timeout(300)
class MovedNodeIT {
    private static final int SHIPPER = 0;
    private static final int MOVED = 1;

    @Test
    void itConfirmsAnErasureOnceOnlyTheRowsOfItsNewPartyRemain(@TempDir Path directory) throws SQLException {
        try (LocalCluster cluster = LocalCluster.in(directory)
                .validators(2)
                .names("shipper", "receiver")
                .contract(new Consignments())
                .create()
                .startAll()) {
            cluster.decide(new AdmitOrganisation("carrier"));
            Hash withoutCarrier = ship(cluster, "C-1", "shipper", "receiver");
            Hash withCarrier = ship(cluster, "C-2", "shipper", "receiver", "carrier");
            cluster.awaitSameHead();
            Erase erase = new Erase(List.of(withoutCarrier, withCarrier));
            long order = account(cluster, MOVED).call(erase).join().value();
            cluster.decide(new AdmitNode("carrier", cluster.node(MOVED).nodeId()));
            cluster.awaitSameHead();
            cluster.stopAll();

            SqlProjection projection =
                    SqlProjection.embedded(cluster.directory(MOVED)).erasing("invoices", "price");
            try (Connection database = projection.dataSource().getConnection();
                    Statement sql = database.createStatement()) {
                sql.execute("create table invoices (price varchar); insert into invoices values ('%s'), ('%s')"
                        .formatted(withoutCarrier, withCarrier));
                Clock later = Clock.offset(Clock.systemUTC(), Duration.ofHours(73));
                cluster.start(SHIPPER, node -> node.clock(later));
                cluster.start(MOVED, node -> node.clock(later).service(projection));
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> cluster.node(SHIPPER)
                                .query(new ReceiptOf(order))
                                .join()
                                .orElseThrow()
                                .isComplete());

                assertThat(cluster.node(MOVED).attachments().usage().count()).isOne();
                assertThat(prices(sql)).containsExactly(withCarrier.toString());
            }
        }
    }

    private static AccountClient account(LocalCluster cluster, int node) {
        return cluster.node(node).account(cluster.governorKey(node));
    }

    private static Hash ship(LocalCluster cluster, String number, String... parties) {
        Attachment<Price> price = Attachment.of(new Price(100, "net 30")).visibleTo(parties);
        return account(cluster, SHIPPER)
                .call(new Ship(number, LocalDate.of(2024, 1, 1), price))
                .join()
                .value();
    }

    private static List<String> prices(Statement sql) throws SQLException {
        List<String> prices = new ArrayList<>();
        try (ResultSet rows = sql.executeQuery("select price from invoices")) {
            while (rows.next()) {
                prices.add(rows.getString(1));
            }
        }
        return prices;
    }
}
