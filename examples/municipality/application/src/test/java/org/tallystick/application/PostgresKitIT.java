package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Club.ChangeIban;
import org.tallystick.application.Club.DraftFellows;
import org.tallystick.application.Club.EraseDossiers;
import org.tallystick.application.Club.Fellow;
import org.tallystick.application.Club.FellowNumbered;
import org.tallystick.application.Club.FindFellows;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.TouchView;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.fixtures.Postgres;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** Each statement of the kit's SQL, on PostgreSQL. */
@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
class PostgresKitIT {
    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @Test
    void searchesListsAndErases(@TempDir Path directory) throws Exception {
        try (Postgres postgres = new Postgres();
                KitFixture fixture = new KitFixture(directory, () -> new Club((order, clerk) -> {}), "club")) {
            fixture.database(unused -> SqlProjection.into(postgres.source()).prefix("club_"));
            fixture.open(mandate -> mandate);
            ApplicationClient anna = fixture.staff(0, "anna", "officer");
            ApplicationClient bram = fixture.staff(0, "bram", "officer");
            Hash first = anna.prepare(new DraftFellows(List.of(new Fellow("1", "Zoë van Dam", "NL01"))));
            bram.approve(first);
            Hash id = anna.call(new FindFellows("dam zoe")).get(0).id();
            Hash second = anna.prepare(new ChangeIban(id, "NL02"));
            bram.approve(second);

            Optional<Hash> person = Optional.of(KitFixture.person("anna"));
            Optional<Instant> from = Optional.of(Instant.EPOCH);
            Optional<Instant> until = Optional.of(fixture.clock().instant().plusSeconds(60));
            ListOrders orders = new ListOrders(
                    Optional.of(false),
                    Optional.of("change"),
                    person,
                    Optional.of(id),
                    from,
                    until,
                    Optional.of(second));
            assertThat(anna.call(orders).orders())
                    .extracting(Orders.Summary::order)
                    .containsExactly(first);
            ListJournal journal =
                    new ListJournal(person, Optional.of(id), Optional.of("ChangeIban"), from, until, Optional.of(99L));
            assertThat(anna.call(journal).entries().get(0).dossiers()).containsExactly(new TouchView(id, 2));
            assertThat(anna.call(new FellowNumbered("1")).get(0).value().iban()).isEqualTo("NL02");

            bram.approve(anna.prepare(new EraseDossiers(List.of(id))));
            KitFixture.await(
                    "the receipt",
                    () -> fixture.ledger(0)
                            .query(new AttachmentRecords.ReceiptOf(1))
                            .join()
                            .orElseThrow()
                            .isComplete());
            assertThat(anna.call(new FindFellows("dam"))).isEmpty();
        }
    }
}
