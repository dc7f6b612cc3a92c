package org.tallystick.examples.municipality.families;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.ListOperations.Hindrance;
import org.tallystick.examples.municipality.families.ListOperations.ImportList;
import org.tallystick.examples.municipality.families.ListOperations.PreviewUndo;
import org.tallystick.examples.municipality.families.ListOperations.Remnant;
import org.tallystick.examples.municipality.families.ListOperations.UndoList;
import org.tallystick.examples.municipality.families.ListOperations.UndoPreview;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class ListUndoTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");

    private ImportList list(String lines, Scheme into) {
        return new ImportList(FamiliesDesk.uploadOf((SampleLists.HEAD + lines).getBytes(StandardCharsets.UTF_8), into));
    }

    private Hash upload(String lines, Scheme into) {
        return town.carryOut(list(lines, into)).draftOrder();
    }

    private Family zoesFamily() {
        Version<Household> found = town.town().households().byClientNumber("7").orElseThrow();
        return new Family(found.id(), found.value());
    }

    private static Remnant ofZoe(Hindrance hindrance, long cents) {
        return new Remnant("7", "Zoë", hindrance, cents);
    }

    @Test
    void onlyAListThatHasEndedCanBeUndone() {
        Draft waiting = town.officer(list(SampleLists.ZOE, scheme));
        Draft noList =
                town.officer(new NewFamily(people.form("Aal"), "", List.of())).order();

        town.rejects("ListStillOpen", new UndoList(waiting.draftOrder()));
        town.rejects("NotFound", new UndoList(noList.draftOrder()));
        town.reject(waiting);
        town.rejects("NothingToDo", new UndoList(waiting.draftOrder()));
    }

    @Test
    void anUnusedRightIsEmptiedItsCouponBlockedAndItsChildForgotten() {
        Hash list = upload(SampleLists.ZOE, scheme);
        AccountId right = zoesFamily().right(scheme);
        AccountId coupon = people.coupon(right, 5_000);

        assertThat(town.officer(new PreviewUndo(list))).isEqualTo(new UndoPreview(1, 30_000, 1, List.of()));
        town.carryOut(new UndoList(list));

        assertThat(people.left(right)).isZero();
        assertThat(town.query(new CardOf(coupon)).orElseThrow().isActive()).isFalse();
        assertThat(zoesFamily().household().members()).isEmpty();
        assertThat(town.officer(new PreviewUndo(list))).isEqualTo(new UndoPreview(0, 0, 0, List.of()));
    }

    @Test
    void aPaymentWhileTheUndoWaitsKeepsRightAndChildTogether() {
        Hash list = upload(SampleLists.ZOE, scheme);
        Family family = zoesFamily();
        Draft undo = town.officer(new UndoList(list));
        people.pay(people.key(family, scheme), people.shop("De Tol", scheme), 1_250);

        assertThat(town.tryToApprove(undo)).hasSize(1);
        assertThat(zoesFamily()).isEqualTo(family);
        assertThat(town.officer(new PreviewUndo(list)))
                .isEqualTo(new UndoPreview(1, 28_750, 0, List.of(ofZoe(Hindrance.SPENT, 1_250))));
    }

    @Test
    void aRightThatWasRaisedOrWhoseSchemeHasEndedStays() {
        Hash list = upload(SampleLists.ZOE, scheme);
        town.carryOut(new CorrectRight(zoesFamily().right(scheme), Quantity.cents(30_001), Ground.OBJECTION));
        assertThat(town.officer(new PreviewUndo(list)).remnants()).containsExactly(ofZoe(Hindrance.RAISED, 30_001));

        town.advance(Duration.ofDays(400));

        assertThat(town.officer(new PreviewUndo(list)).remnants()).containsExactly(ofZoe(Hindrance.ENDED, 30_001));
    }

    @Test
    void undoingAListAgainLeavesWhatALaterListHasGranted() {
        Scheme sport = people.scheme("Sport");
        upload(SampleLists.ZOE, scheme);
        Hash wrong = upload(SampleLists.ZOE, sport);
        town.carryOut(new UndoList(wrong));
        upload(SampleLists.ZOE, sport);

        assertThat(town.officer(new PreviewUndo(wrong)))
                .isEqualTo(new UndoPreview(0, 0, 0, List.of(ofZoe(Hindrance.RAISED, 30_000))));
    }

    @Test
    void earlierDetailsComeBackUnlessTheDossierHasChangedSince() {
        upload(SampleLists.ZOE, scheme);
        Family first = zoesFamily();
        town.carryOut(new UndoList(upload(SampleLists.ZOE.replace("Dijk 1", "Dijk 2"), scheme)));
        assertThat(zoesFamily()).isEqualTo(first);

        Hash overtaken = upload(SampleLists.ZOE.replace("Dijk 1", "Dijk 3"), scheme);
        upload(SampleLists.ZOE.replace("Dijk 1", "Dijk 4"), scheme);

        assertThat(town.officer(new PreviewUndo(overtaken)).remnants())
                .containsExactly(new Remnant("7", "Ö. Bakker", Hindrance.CHANGED, 0));
    }

    @Test
    void theApproverIsWarnedOfTheSumThatManyUndoneRightsGetAgain() {
        Scheme sport = people.scheme("Sport");
        String six = IntStream.range(0, 6)
                .mapToObj(child -> SampleLists.ZOE
                        .replace("Zoë", "Kind " + (char) ('A' + child))
                        .replace("999990019", FamiliesDesk.randomBsn())
                        .replace("2019;1", (2012 + child) + ";6"))
                .collect(Collectors.joining());
        upload(six, scheme);
        Draft undo = town.officer(new UndoList(upload(six, sport)));
        assertThat(town.warnings(undo)).isEmpty();
        town.approve(undo);

        assertThat(town.notes(town.officer(list(six, sport))))
                .contains(Note.warning("families.raisesInAll", "cents", 180_000L));
    }
}
