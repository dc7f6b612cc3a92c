package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.DeliveryOperations.AsideEntry;
import org.tallystick.examples.municipality.books.DeliveryOperations.BookedByHand;
import org.tallystick.examples.municipality.books.DeliveryOperations.DeliveryStatus;
import org.tallystick.examples.municipality.books.DeliveryOperations.OfferEntries;
import org.tallystick.examples.municipality.books.DeliveryOperations.RetryLinkNow;
import org.tallystick.examples.municipality.books.DeliveryOperations.SetEntryAside;
import org.tallystick.examples.municipality.books.DeliveryOperations.ShowDeliveries;
import org.tallystick.examples.municipality.demo.FakeBookkeeper;
import org.tallystick.examples.municipality.demo.FakeBookkeeper.FailureMode;
import org.tallystick.examples.municipality.demo.FakeFinanceServer;

/** Runs the town's tasks in the test harness, with the fake financial system behind a socket. */
class DeliveriesTest extends HarnessBooks {
    private FakeFinanceServer finance;
    private FakeBookkeeper books;
    private InvoiceId bought;

    @BeforeEach
    void connect() throws IOException {
        finance = new FakeFinanceServer(0);
        books = finance.of("waterdam");
        createRegion(Map.of("books.url", finance.addressOf("waterdam").toString()));
        bought = purchase(10);
        sale(4);
    }

    @AfterEach
    void close() {
        finance.close();
    }

    private DeliveryStatus status() {
        return town.call(town.manager(), new ShowDeliveries(Optional.empty()));
    }

    private boolean isBooked() {
        return region.query(new DuesOf(bought)).orElseThrow().clientWord().booked();
    }

    @Test
    void aDayAwayShowsInHealthAndOnTheScreenAndLosesNothing() {
        books.setFailureMode(FailureMode.UNAVAILABLE);
        for (int turn = 0; turn < 3; turn++) {
            region.advance(Duration.ofHours(8));
            town.runTasks();
        }
        assertThat(town.health()).hasSize(2).first().asString().contains("entry 1 of 2", "503");
        assertThat(status().delivering().orElseThrow().kind()).isEqualTo(FinanceLinkException.Kind.ERROR_STATUS);
        assertThat(status().next().orElseThrow().reference()).matches("rivierstad:2027-00001-[0-9A-F]{6}");

        books.setFailureMode(FailureMode.HEALTHY);
        town.call(town.manager(), new RetryLinkNow());
        town.runTasks();
        assertThat(town.health()).isEmpty();
        assertThat(books.bookings())
                .map(booking -> booking.text("kind"))
                .containsExactly("PURCHASE_INVOICE", "SALES_INVOICE");
        assertThat(books.unanswered()).isEmpty();
        assertThat(isBooked()).isTrue();
    }

    @Test
    void aSuccessorWithNothingButTheLedgerContinuesWithoutASecondCopy() {
        books.setFailureMode(FailureMode.DROPS_RESPONSES);
        town.runTasks();
        books.setFailureMode(FailureMode.HEALTHY);
        FinanceLink link = new HttpFinanceLink(
                finance.addressOf("waterdam"), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));
        new Deliveries(booksOf(town), Optional.of(link)).deliver(town.clerk());
        assertThat(status().progress()).isEqualTo(new BookProgress(2, 2, 0));
        assertThat(books.bookings()).hasSize(2);
        assertThat(books.receivedTwice()).isZero();
    }

    @Test
    void aRejectedEntryIsOfferedAgainOrBookedByHand() {
        books.setClosed(2027, true);
        town.runTasks();
        assertThat(town.health()).singleElement().asString().contains("quarantined: 2");
        assertThat(status().aside()).map(AsideEntry::reason).containsOnly("Het boekjaar is afgesloten");
        assertThat(town.call(town.manager(), new OfferEntries(List.of(1L, 2L)))).isEqualTo(2);

        books.setClosed(2027, false);
        town.call(town.manager(), new BookedByHand(1));
        assertThat(isBooked()).isTrue();
        assertThat(town.call(town.manager(), new OfferEntries(List.of(2L)))).isZero();
        town.runTasks();
        assertThat(town.health()).isEmpty();
        assertThat(books.bookings()).hasSize(1);
    }

    @Test
    void aPersonSetsOnlyTheOldestWaitingEntryAside() {
        town.rejects("EntryNotInTurn", town.manager(), new SetEntryAside(2));
        town.rejects("EntryNotInTurn", town.manager(), new OfferEntries(List.of(1L)));
        town.rejects("NotAllowed", town.teamLead(), new SetEntryAside(1));
        town.call(town.manager(), new SetEntryAside(1));
        town.runTasks();
        assertThat(status().progress()).isEqualTo(new BookProgress(2, 2, 1));
        assertThat(books.bookings()).map(booking -> booking.text("number")).containsExactly("2");
        neighbour.rejects("NoFinancialSystem", neighbour.manager(), new OfferEntries(List.of(1L)));
    }
}
