package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.audit.AuditOperations.BookLine;
import org.tallystick.examples.municipality.audit.AuditOperations.DivideTotal;
import org.tallystick.examples.municipality.audit.AuditOperations.LinePage;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAccountChanges;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.ListLines;
import org.tallystick.examples.municipality.audit.AuditOperations.Party;
import org.tallystick.examples.municipality.audit.AuditOperations.Posting;
import org.tallystick.examples.municipality.audit.AuditOperations.SchemeBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.ShowBooks;
import org.tallystick.examples.municipality.audit.AuditOperations.TotalPart;
import org.tallystick.examples.municipality.demo.AuditDesk;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.figures.FiguresPart.SchemeFigures;
import org.tallystick.examples.municipality.figures.FiguresPart.ShowFigures;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** The auditor's operations, at the auditor's own node. */
class AuditIT {
    private static MadeUpTown town;
    private static Scheme scheme;
    private static Resident robbed;
    private static AccountId right;
    private static ShopDetails real;
    private static AccountId realShop;
    private static AccountId falseShop;
    private static PaymentId theft;

    @BeforeAll
    static void twoOfficersSpendACouponAtAShopOfTheirOwn() {
        town = SharedTown.get();
        scheme = SchemeDesk.create(town, SchemeDesk.budget("Audited"));
        robbed = Residents.household(town, scheme);
        right = robbed.right(scheme);
        real = Shopkeepers.details("Rijwielen Audit", Trade.BICYCLES);
        realShop = town.client(Shopkeepers.admitted(town, real, scheme)).account();
        town.advance(Duration.ofDays(8));
        PrivateKey key =
                Shopkeepers.admitted(town, Shopkeepers.details("Rijwielen Audit B.V.", Trade.BICYCLES), scheme);
        Till till = new Till(town, key, Trade.BICYCLES);
        falseShop = till.client().account();
        PrintedCode coupon =
                PaperDesk.coupons(town, right, 1, Quantity.cents(20_000)).get(0);
        theft = till.book(PaperDesk.couponSale(town, coupon, falseShop, Trade.BICYCLES, Quantity.cents(20_000)))
                .payment();
        till.refund(theft, Quantity.cents(950));
        town.carryOut(new CorrectRight(right, Quantity.cents(25_000), Ground.MISTAKE));
        town.carryOut(new CorrectRight(right, Quantity.cents(29_000), Ground.REVIEW));
        town.catchUp();
    }

    private static LinePage lines(Posting posting, Optional<Bytes> after, int max) {
        return town.auditor()
                .call(new ListLines(
                        scheme,
                        posting,
                        Long.MAX_VALUE,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(right),
                        after,
                        max));
    }

    @Test
    void theTheftNeedsALook() {
        Phone.activate(town, robbed.letter()).complain(theft, "Not me");
        assertThat(AuditDesk.rulesAbout(town, falseShop))
                .contains(
                        FindingRule.LOOK_ALIKE_SHOPS,
                        FindingRule.SPENT_AT_NEW_SHOP,
                        FindingRule.SPENT_AT_ONCE,
                        FindingRule.SHOP_LIVES_ON_PAPER,
                        FindingRule.COMPLAINT);
        assertThat(AuditDesk.findings(town, FindingRule.GRANT_RAISED))
                .filteredOn(finding -> finding.accounts().contains(right))
                .extracting(AuditFinding::cents)
                .containsExactly(4_000L);
    }

    @Test
    void aPaymentWithACouponNamesTheTwoOfficersWhoMadeIt() {
        LinePage page = lines(Posting.PAID, Optional.empty(), 10);
        assertThat(page.lines()).singleElement().satisfies(line -> {
            assertThat(line.basis()).contains(Basis.COUPON);
            assertThat(line.payment()).contains(theft);
            assertThat(line.opening()).contains(line.transaction());
        });
        assertThat(page.shops()).extracting(Party::name).containsExactly(Optional.of("Rijwielen Audit B.V."));
        Summary order = page.orders().get(0);
        assertThat(List.of(
                        order.preparer().orElseThrow().staff().name(),
                        order.approver().orElseThrow().staff().name()))
                .isEqualTo(MadeUpTown.OFFICERS.subList(0, 2));
    }

    @Test
    void linesComeInPagesAndAddUpToTheTotals() {
        LinePage first = lines(Posting.GRANTED, Optional.empty(), 2);
        LinePage second =
                lines(Posting.GRANTED, Optional.of(first.lines().get(1).key()), 2);
        assertThat(first.lines()).extracting(BookLine::cents).containsExactly(30_000L, -5_000L);
        assertThat(second.lines()).extracting(BookLine::cents).containsExactly(4_000L);
        assertThat(List.of(first.hasMore(), second.hasMore())).containsExactly(true, false);
        assertThat(Stream.of(Posting.values())
                        .map(posting -> town.auditor().call(new DivideTotal(scheme, posting, Long.MAX_VALUE)).stream()
                                .mapToLong(TotalPart::cents)
                                .sum()))
                .containsExactly(29_000L, 20_000L, 950L);
        assertThat(town.auditor()
                        .call(new DivideTotal(
                                scheme, Posting.PAID, first.lines().get(0).height())))
                .isEmpty();
        assertThat(lines(Posting.REFUNDED, Optional.empty(), 2).lines())
                .extracting(BookLine::cents)
                .containsExactly(950L);
        SchemeBooks books = town.auditor().call(new ShowBooks(scheme));
        assertThat(books.left()).isEqualTo(9_950);
        assertThat(books.difference()).isZero();
    }

    @Test
    void anAccountThatIsChangedBackIsShownWithBeforeAndAfter() {
        String other = Shopkeepers.iban("5550001111");
        Shopkeepers.change(town, realShop, real.withIban(other));
        Shopkeepers.change(town, realShop, real);
        assertThat(AuditDesk.rulesAbout(town, realShop)).contains(FindingRule.ACCOUNT_CHANGED_BACK);
        assertThat(town.auditor()
                        .call(new ListAccountChanges(Optional.empty(), Optional.empty()))
                        .changes())
                .filteredOn(change -> change.payee().account().equals(realShop))
                .extracting(
                        change -> change.before().orElseThrow().iban(),
                        change -> change.after().orElseThrow().iban())
                .containsExactlyInAnyOrder(tuple(other, real.iban()), tuple(real.iban(), other));
    }

    @Test
    void onlyAuditorsAskAndOnlyAtTheirOwnNode() {
        ListFindings asked = new ListFindings(Optional.empty(), Optional.empty(), 0);
        ApplicationClient stranger = town.clientAt(MadeUpTown.AUDITOR, town.key("stranger at the auditor's"));
        assertThatThrownBy(() -> stranger.call(asked)).hasMessageContaining("NotAllowed");
        assertThatThrownBy(() -> town.officer(0).call(asked)).isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> lines(Posting.PAID, Optional.empty(), 0)).hasMessageContaining("OutOfRange");
    }

    @Test
    void theOfficerSeesTheWeeksOfAScheme() {
        SchemeFigures figures = town.officer(0).call(new ShowFigures(scheme));
        assertThat(figures.weeks().subList(0, 2))
                .extracting(
                        week -> week.spent().orElseThrow(),
                        week -> week.rights().orElseThrow())
                .containsExactly(tuple(0L, 1L), tuple(19_050L, 1L));
        assertThat(figures.used()).isEqualTo(1);
    }
}
