package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.audit.AuditOperations.BookLine;
import org.tallystick.examples.municipality.audit.AuditOperations.DivideTotal;
import org.tallystick.examples.municipality.audit.AuditOperations.LinePage;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.ListLines;
import org.tallystick.examples.municipality.audit.AuditOperations.Party;
import org.tallystick.examples.municipality.audit.AuditOperations.Posting;
import org.tallystick.examples.municipality.audit.AuditOperations.SchemeBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.TotalPart;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.payouts.PayoutOperations.WriteOffClaims;
import org.tallystick.model.Bytes;

class SchemeLinesTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);
    private final Scheme scheme = street.scheme();

    private LinePage lines(Posting posting, Optional<String> month, Optional<Bytes> after, int max) {
        return town.auditor(new ListLines(
                scheme,
                posting,
                town.height(),
                month,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                after,
                max));
    }

    private List<Long> cents(Posting posting) {
        return lines(posting, Optional.empty(), Optional.empty(), 100).lines().stream()
                .map(BookLine::cents)
                .toList();
    }

    @Test
    void theBooksAddUpAndARefundCountsAsTheBeneficiaryGetsIt() {
        PaymentId sale = street.sell(5_000);
        street.settle(street.closePeriod(), Settlement.DEBITED);
        street.sell(300);
        street.refund(sale, 2_000);
        street.sell(500);
        assertThat(town.auditor(new ShowBooks(scheme)).debt()).isEqualTo(1_200);
        town.carryOut(new WriteOffClaims(street.payee(), "Goodwill"));

        SchemeBooks books = town.auditor(new ShowBooks(scheme));

        assertThat(books).isEqualTo(new SchemeBooks(30_000, 1_200, 26_200, 0, 0, 0, 5_000, 0, 0));
        assertThat(books.difference()).isZero();
        assertThat(cents(Posting.REFUNDED)).containsExactly(300L, 500L, 1_200L);
    }

    @Test
    void aNodeThatLacksEventsDoesNotReportThatItFindsNothing() {
        ListFindings raises = new ListFindings(Optional.empty(), Optional.of(FindingRule.GRANT_RAISED), 0);
        street.sell(100);
        town.skipEvents();

        HarnessTown.assertRejected("EventsMissing", () -> town.auditor(raises));
        HarnessTown.assertRejected("EventsMissing", () -> cents(Posting.PAID));
    }

    @Test
    void aTotalIsDividedByTheTownsMonthsAsItWasAtABlock() {
        street.sell(100);
        town.advance(Duration.between(town.now(), Instant.parse("2027-03-31T22:30:00Z")));
        street.sell(200);
        long height = town.height();
        street.sell(400);

        assertThat(town.auditor(new DivideTotal(scheme, Posting.PAID, height)))
                .extracting(TotalPart::month, part -> part.shop().flatMap(Party::name), TotalPart::cents)
                .containsExactly(
                        tuple("2027-03", Optional.of("De Tol"), 100L), tuple("2027-04", Optional.of("De Tol"), 200L));
        assertThat(lines(Posting.PAID, Optional.of("2027-04"), Optional.empty(), 9)
                        .lines())
                .extracting(BookLine::cents)
                .containsExactly(200L, 400L);
    }

    @Test
    void linesComeInPagesWithTheOrderBehindEach() {
        Draft lowering =
                town.carryOut(new CorrectRight(street.family().right(scheme), Quantity.cents(20_000), Ground.REVIEW));

        LinePage first = lines(Posting.GRANTED, Optional.empty(), Optional.empty(), 1);
        LinePage second = lines(
                Posting.GRANTED,
                Optional.empty(),
                Optional.of(first.lines().get(0).key()),
                1);

        assertThat(List.of(first.hasMore(), second.hasMore())).containsExactly(true, false);
        assertThat(second.lines())
                .extracting(BookLine::cents, BookLine::order)
                .containsExactly(tuple(-10_000L, Optional.of(lowering.draftOrder())));
        HarnessTown.assertRejected("OutOfRange", () -> lines(Posting.PAID, Optional.empty(), Optional.empty(), 0));
        HarnessTown.assertRejected(
                "OutOfRange", () -> lines(Posting.PAID, Optional.of("2027-13"), Optional.empty(), 1));
    }
}
