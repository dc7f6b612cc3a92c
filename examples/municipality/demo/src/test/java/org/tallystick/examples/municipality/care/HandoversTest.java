package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.CareOperations.CareHours;
import org.tallystick.examples.municipality.care.CareOperations.TakeOverCare;
import org.tallystick.examples.municipality.care.CareOperations.WishCareMove;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.HandCaseOver;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.demo.CareDesk;

@Tag("slow")
class HandoversTest {
    private final HarnessCare first = new HarnessCare();
    private final HarnessCare second = new HarnessCare(first.region, "ooievaar");
    private final HarnessCase care = first.begin(0);

    private String handOver() {
        first.change(first.carer, care, HarnessCare.visit(2, 48), HarnessCare.visit(3, 48));
        first.answer(care, true);
        first.home.call(care.phone(), new WishCareMove(Optional.of(first.consent(care, List.of(), "ooievaar"))));
        first.change(first.office, care, new HandCaseOver());
        return first.phoneOf(care).handover().orElseThrow();
    }

    private TakeOverCare taking(HarnessCare by, String code) {
        return new TakeOverCare("wieg", code, by.team());
    }

    @Test
    void theNextOrganisationGivesOnlyTheRestAndTheInsurerPaysEachHourOnce() {
        TakeOverCare take = taking(second, handOver());
        HarnessCase next = second.activate(second.home.call(second.office, take));
        assertThat(second.show(next).hours()).isEqualTo(new CareHours(196, 0, 0, 96, 0, 0, 100));
        assertThat(second.show(next).visits()).isEmpty();
        second.rejects("BeforeHandover", second.carer, next, HarnessCare.visit(3, 4));
        second.change(second.carer, next, HarnessCare.visit(4, 48), HarnessCare.visit(5, 48));
        second.rejects("AboveIndication", second.carer, next, HarnessCare.visit(6, 5));
        first.rejects("CaseClosed", first.carer, care, HarnessCare.visit(4, 4));
        second.answer(next, true);
        second.change(second.office, next, new CloseCase());

        List.of(1, 2).forEach(mother -> first.addClosed(mother, 4));
        List.of(3, 4).forEach(mother -> second.addClosed(mother, 4));
        assertThat(second.bill().state()).isEqualTo(WorkState.BILLED);
        assertThat(first.bill().state()).isEqualTo(WorkState.BILLED);
    }

    @Test
    void aHandoverNeedsTheMothersConsentWhichSheCanTakeBack() {
        first.rejects("NoMoveConsent", first.office, care, new HandCaseOver());
        first.home.rejects(
                "NoCareAgreement",
                care.phone(),
                new WishCareMove(Optional.of(first.consent(care, List.of(), "insurer"))));
        first.home.call(care.phone(), new WishCareMove(Optional.of(first.consent(care, List.of(), "ooievaar"))));
        first.home.call(care.phone(), new WishCareMove(Optional.empty()));
        first.rejects("NoMoveConsent", first.office, care, new HandCaseOver());
    }

    @Test
    void noCaseGoesToAnOrganisationThatWasRemoved() {
        first.home.call(care.phone(), new WishCareMove(Optional.of(first.consent(care, List.of(), "ooievaar"))));

        first.region.decide(new MembersContract.RemoveOrganisation("ooievaar"));

        first.rejects("NoCareAgreement", first.office, care, new HandCaseOver());
        assertThat(first.phoneOf(care).colleagues()).isEmpty();
    }

    @Test
    void onlyTheChosenOrganisationTakesOverAndOnlyOnce() {
        HarnessCare third = new HarnessCare(first.region, "third");
        String code = handOver();
        third.home.rejects("NoHandover", third.office, taking(third, code));
        second.home.rejects("NoHandover", second.office, taking(second, Handovers.newCode()));
        second.home.rejects("MistypedCode", second.office, taking(second, "V123"));
        assertThat(first.change(first.office, care, new HandCaseOver())
                        .office()
                        .orElseThrow()
                        .handover())
                .contains(code);
        second.home.call(second.office, taking(second, code));
        second.home.rejects("CaseExists", second.office, taking(second, code));
    }

    @Test
    void aHandoverThatTheMotherHasNotSignedIsRejected() {
        CareCase kept = first.kept(care);
        String code = Handovers.newCode();
        Handover forged = new Handover(
                kept.mother(), kept.indication(), kept.consent().signed().orElseThrow(), kept.summary());
        first.home.clerk().file(Edit.create(Handovers.idOf(code), forged).sharedWith("ooievaar"));
        second.home.rejects("BadHandover", second.office, taking(second, code));
    }

    @Test
    void withoutAHandoverTheInsurersNodeFindsTheSecondIndicationOfOneBirth() {
        HarnessCase again = second.begin(0);
        for (HarnessCare harness : List.of(first, second)) {
            HarnessCase own = harness == first ? care : again;
            harness.change(
                    harness.carer, own, HarnessCare.visit(2, 48), HarnessCare.visit(3, 48), HarnessCare.visit(4, 4));
            harness.answer(own, true);
            harness.change(harness.office, own, new CloseCase());
            List.of(1, 2).forEach(mother -> harness.addClosed(mother, 4));
        }
        first.bill();
        WorkRow twice = second.work(second.submit());
        assertThat(twice.objection().orElseThrow().ground()).isEqualTo(DisputeGround.LINES_DIFFER);
    }

    @Test
    void herSignatureDoesNotFitAHandoverForAnotherBirth() {
        CareCase kept = first.kept(care);
        String code = Handovers.newCode();
        Mother later = CareDesk.mother(0, "insurer", HarnessCare.BORN.plusMonths(6));
        Handover forged =
                new Handover(later, kept.indication(), first.consent(care, List.of(), "ooievaar"), kept.summary());
        first.home.clerk().file(Edit.create(Handovers.idOf(code), forged).sharedWith("ooievaar"));
        second.home.rejects("BadHandover", second.office, taking(second, code));
    }
}
