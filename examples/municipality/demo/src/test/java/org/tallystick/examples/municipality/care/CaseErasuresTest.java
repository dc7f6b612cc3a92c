package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.examples.municipality.care.CareOperations.EraseCareCase;
import org.tallystick.examples.municipality.care.CareStep.SettleOnPaper;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.model.Hash;

class CaseErasuresTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase care = harness.closed(0, 20);
    private final Kit kit = harness.home.organisation().kit();
    private final EraseCareCase erase = new EraseCareCase(care.id());

    private void eraseAndWait() {
        Draft order = harness.home.call(harness.office, erase);
        assertThat(harness.home.notes(order).toString()).contains("ErasesCare").doesNotContain("Achterberg");
        assertThat(harness.home.tryToApprove(harness.home.staff(CarePart.OFFICE, 1), order))
                .isEmpty();
        assertThat(harness.home.content(order).erasures())
                .containsExactlyInAnyOrder(care.id(), new CareLetters(kit, new CareCases(kit)).idOf(care.id()));
    }

    @Test
    void aCaseIsErasedWithFourEyesOnceItIsBilled() {
        harness.home.rejects("NotAllowed", harness.carer, erase);
        harness.home.rejects("CareNotSettled", harness.office, erase);
        List.of(1, 2).forEach(mother -> harness.addClosed(mother, 4));
        Hash work = harness.submit();
        harness.home.rejects("CareBeingBilled", harness.office, erase);
        harness.rejects("CareBeingBilled", harness.office, care, new SettleOnPaper());
        harness.decide(harness.insurer, WorkDecision.ACCEPT, work);
        eraseAndWait();
    }

    private void bill() {
        List.of(1, 2).forEach(mother -> harness.addClosed(mother, 4));
        harness.decide(harness.insurer, WorkDecision.ACCEPT, harness.submit());
    }

    @Test
    void filingAwayDoesNotOvertakeAnOrderThatWaits() {
        bill();
        Draft order = harness.home.call(harness.office, erase);

        harness.home.runTasks();

        assertThat(harness.home.tryToApprove(harness.home.staff(CarePart.OFFICE, 1), order))
                .isEmpty();
    }

    @Test
    void filingAwayLeavesNoVersionBehindAnErasure() {
        bill();
        eraseAndWait();

        harness.home.runTasks();

        assertThat(kit.dossiers().history(care.id(), CareCase.class))
                .map(version -> kit.query(new EntryOf(version.commitment())).orElseThrow())
                .allMatch(entry -> !entry.pendingOrders().isEmpty());
    }

    @Test
    void aCaseThatIsSettledOnPaperCanBeErased() {
        harness.change(harness.office, care, new SettleOnPaper());
        eraseAndWait();
    }
}
