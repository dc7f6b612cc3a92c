package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.examples.municipality.care.BenchCare.BenchCase;
import org.tallystick.examples.municipality.care.CareOperations.EraseCareCase;
import org.tallystick.examples.municipality.care.CareStep.SettleOnPaper;
import org.tallystick.model.Hash;

class CaseErasuresTest {
    private final BenchCare bench = new BenchCare();
    private final BenchCase care = bench.closed(0, 20);
    private final EraseCareCase erase = new EraseCareCase(care.id());

    private void eraseAndWait() {
        Draft order = bench.home.call(bench.office, erase);
        assertThat(bench.home.notes(order).toString()).contains("ErasesCare").doesNotContain("Achterberg");
        assertThat(bench.home.tryToApprove(bench.home.staff(CarePart.OFFICE, 1), order))
                .isEmpty();
        assertThat(bench.home.content(order).erasures()).containsExactly(care.id());
    }

    @Test
    void aCaseIsErasedByTwoPersonsOnceItIsBilled() {
        bench.home.refuses("NotAllowed", bench.carer, erase);
        bench.home.refuses("CareNotSettled", bench.office, erase);
        List.of(1, 2).forEach(mother -> bench.closed(mother, 4));
        Hash work = bench.submit();
        bench.home.refuses("CareBeingBilled", bench.office, erase);
        bench.refuses("CareBeingBilled", bench.office, care, new SettleOnPaper());
        bench.decide(bench.insurer, WorkDecision.ACCEPT, work);
        eraseAndWait();
    }

    private void bill() {
        List.of(1, 2).forEach(mother -> bench.closed(mother, 4));
        bench.decide(bench.insurer, WorkDecision.ACCEPT, bench.submit());
    }

    @Test
    void filingAwayDoesNotOvertakeAnOrderThatWaits() {
        bill();
        Draft order = bench.home.call(bench.office, erase);

        bench.home.runTasks();

        assertThat(bench.home.tryToApprove(bench.home.staff(CarePart.OFFICE, 1), order))
                .isEmpty();
    }

    @Test
    void filingAwayLeavesNoVersionBehindAnErasure() {
        bill();
        eraseAndWait();

        bench.home.runTasks();

        Kit kit = bench.home.organisation().kit();
        assertThat(kit.dossiers().history(care.id(), CareCase.class))
                .map(version -> kit.query(new EntryOf(version.commitment())).orElseThrow())
                .allMatch(entry -> !entry.pendingOrders().isEmpty());
    }

    @Test
    void aCaseThatIsSettledOnPaperCanBeErased() {
        bench.change(bench.office, care, new SettleOnPaper());
        eraseAndWait();
    }
}
