package org.tallystick.examples.municipality.schemes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.CloseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ExtendScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.examples.municipality.schemes.SchemesPart.NewScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.PauseScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ResumeScheme;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.model.AccountId;

class SchemeOrdersTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);

    private CreateScheme wish(Offer offer, boolean admitKnown, boolean guardsRepeats) {
        return new CreateScheme(
                offer, town.today(), LocalDate.of(2027, 12, 31), 500_000, 450, admitKnown, guardsRepeats);
    }

    private State stateOf(Scheme scheme) {
        return town.town().schemes().get(scheme).plan().state();
    }

    @Test
    void theApproverReadsTheTermsThePriceAndThatRepeatsAreUnguarded() {
        Draft visits =
                town.officer(wish(SchemeDesk.uses("Zwemmen"), false, false)).order();
        Draft guarded =
                town.officer(wish(SchemeDesk.budget("Kleding"), false, true)).order();
        Draft bills =
                town.officer(wish(SchemeDesk.bills("School"), false, false)).order();

        assertThat(town.notes(visits))
                .containsExactly(
                        Note.of(
                                "schemes.new",
                                "title",
                                "Zwemmen",
                                "budgetCents",
                                500_000L,
                                "firstDay",
                                "2027-03-01",
                                "lastDay",
                                "2027-12-31"),
                        Note.of("schemes.price", "priceCents", 450L),
                        Note.warning("schemes.repeatsUnguarded"));
        assertThat(town.warnings(guarded)).isEmpty();
        assertThat(town.warnings(bills)).isEmpty();
    }

    @Test
    void aNameIsTakenByASchemeAndByAWaitingOrderButNotByARejectedOne() {
        Draft first =
                town.officer(wish(SchemeDesk.budget("Eenmalig"), false, true)).order();
        CreateScheme lookAlike = wish(SchemeDesk.bills("éénmalig"), false, true);
        town.rejects("NameTaken", lookAlike);

        town.reject(first);
        town.approve(town.officer(lookAlike).order());

        town.rejects("NameTaken", lookAlike);
    }

    @Test
    void knownShopsAreAdmittedUnlessTheyAreSuspendedOrOfAnotherTrade() {
        AccountId good = people.shop("De Tol");
        AccountId suspended = people.shop("Het Hobbelpaard", people.scheme("Eerder"));
        AccountId waiting = people.registered("Knikkerhuis");
        town.officer(new SuspendShop(suspended));
        Quantity amount = Quantity.cents(100);
        Offer sport = new Offer("Sport", Offer.Form.BUDGET, amount, amount, 0, 17, 120, 120, List.of(Trade.SPORT));

        NewScheme open = town.officer(wish(SchemeDesk.budget("Alles"), true, true));
        town.approve(open.order());

        assertThat(List.of(good, suspended, waiting))
                .filteredOn(
                        shop -> town.query(new AdmissionOf(open.scheme(), shop)).admitted())
                .containsExactly(good);
        assertThat(town.notes(open.order())).contains(Note.of("schemes.admitsKnown", "count", 1));
        assertThat(town.content(town.officer(wish(sport, true, true)).order()).calls(Admit.class))
                .isEmpty();
    }

    @Test
    void onlyAPausedSchemeIsResumedOrClosedAndOnlyWithFourEyes() {
        Scheme scheme = people.scheme("Pauze");
        town.rejects("NotPaused", new ResumeScheme(scheme));
        town.rejects("NotPaused", new CloseScheme(scheme));

        town.officer(new PauseScheme(scheme));
        Draft resumption = town.officer(new ResumeScheme(scheme));
        assertThat(stateOf(scheme)).isEqualTo(State.PAUSED);
        town.approve(resumption);
        assertThat(stateOf(scheme)).isEqualTo(State.ACTIVE);

        town.officer(new PauseScheme(scheme));
        assertThat(town.warnings(town.carryOut(new CloseScheme(scheme)))).containsExactly("schemes.closes");
        town.rejects("NotPaused", new ResumeScheme(scheme));
        town.rejects(
                "SchemeEnded", new ExtendScheme(scheme, 2_000_000, town.today().plusYears(2)));
    }

    @Test
    void anOrderToResumeLiftsNoLaterPause() {
        Scheme scheme = people.scheme("Pauze");
        town.officer(new PauseScheme(scheme));
        Draft forgotten = town.officer(new ResumeScheme(scheme));
        town.carryOut(new ResumeScheme(scheme));
        town.officer(new PauseScheme(scheme));

        town.tryToApprove(forgotten);

        assertThat(stateOf(scheme)).isEqualTo(State.PAUSED);
        town.carryOut(new ResumeScheme(scheme));
        assertThat(stateOf(scheme)).isEqualTo(State.ACTIVE);
    }

    @Test
    void theCurrentTermsAreShownOnlyWhileAnExtensionIsPending() {
        Scheme scheme = people.scheme("Verlengd");
        Draft order = town.officer(new ExtendScheme(scheme, 2_000_000, LocalDate.of(2028, 6, 30)));

        assertThat(town.notes(order))
                .extracting(Note::key, note -> note.values().get("lastDay"))
                .containsExactly(tuple("schemes.extended", "2028-06-30"), tuple("schemes.present", "2028-03-01"));
        town.approve(order);

        assertThat(town.auditorsNotes(order)).extracting(Note::key).containsExactly("schemes.extended");
        assertThat(town.town().schemes().get(scheme).last()).isEqualTo("2028-06-30");
    }

    @Test
    void unknownCallersSeeNoTotalsAndChangeNothing() {
        Scheme scheme = people.scheme("Open");
        AccountId unknownCaller = town.account("stranger");

        assertThat(town.call(unknownCaller, new ListSchemes()))
                .singleElement()
                .matches(listed -> listed.plan().isEmpty());
        assertThat(town.officer(new ListSchemes()).get(0).plan()).isPresent();
        HarnessTown.assertRejected("NotAllowed", () -> town.call(unknownCaller, new PauseScheme(scheme)));
    }
}
