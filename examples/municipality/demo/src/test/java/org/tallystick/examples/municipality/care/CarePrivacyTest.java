package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

class CarePrivacyTest {
    private final HarnessCare harness = new HarnessCare();

    private String state(String... contracts) {
        return Stream.of(contracts)
                .flatMap(id -> harness.region.harness().state(new ContractId(id)).entrySet().stream())
                .map(entry -> entry.getKey().toHex() + " " + entry.getValue().toHex())
                .collect(Collectors.joining("\n"));
    }

    private static String hex(String text) {
        return Bytes.utf8(text).toHex();
    }

    @Test
    void aCaseHasNoIdOnTheLedgerUntilItIsBilledAndThenNoneThatLeadsToItsDossier() {
        List<HarnessCase> cases = List.of(harness.closed(0, 20), harness.closed(1, 20), harness.closed(2, 20));
        String id = cases.get(0).onLedger().toHex();
        assertThat(state("agreement", "dossiers", "attachments")).doesNotContain(id);
        WorkRow work = harness.bill();
        assertThat(state("agreement"))
                .contains(id)
                .doesNotContain(cases.get(0).id().toHex());
        assertThat(state("dossiers", "attachments"))
                .doesNotContain(id, cases.get(0).phone().hash().toHex());
        assertThat(work.entry().cases()).isSorted();
    }

    @Test
    void theStateHasNoNameNumberTimeOrUnsaltedHashOfACase() {
        HarnessCase care = harness.begin(0);
        harness.change(harness.midwife, care, harness.extra(harness.midwife, care, 8));
        harness.change(harness.carer, care, HarnessCare.visit(3, 20));
        harness.change(harness.office, care, new RemindMother());
        harness.answer(care, true);
        harness.change(harness.office, care, new CloseCase());
        List.of(1, 2).forEach(mother -> harness.addClosed(mother, 20));
        harness.bill();

        CareCase kept = harness.kept(care);
        List<String> texts =
                List.of(kept.mother().name(), kept.mother().insured(), "Ooievaarslaan", "jaundice", "2027-03-03");
        String state = state("agreement", "dossiers", "attachments", "approvals", "access");
        for (String text : texts) {
            assertThat(state).doesNotContain(hex(text), CareHashes.of(text).toHex());
        }
        long start = kept.log().lines().get(0).start().toEpochMilli();
        assertThat(state)
                .contains(kept.summary().commitment().toHex())
                .doesNotContain(
                        "%012x".formatted(start),
                        kept.ids().salt().toHex(),
                        kept.ids().secret().toHex(),
                        kept.summary().visits().toHex(),
                        kept.indication().extras().get(0).salt().toHex(),
                        kept.log().reminders().get(0).salt().toHex());
    }

    @Test
    void theSameMotherWithTheSameVisitsHasAnotherCommitmentInEachCase() {
        CareCase one = SyntheticCases.born(Feeding.BREAST.basic());
        CareCase other = SyntheticCases.born(Feeding.BREAST.basic());
        assertThat(one.mother()).isEqualTo(other.mother());
        assertThat(one.summary().commitment()).isNotEqualTo(other.summary().commitment());
        assertThat(one.summary().visits()).isNotEqualTo(other.summary().visits());
    }

    @Test
    void theInsurerGetsNoNameNoDayAndNoReason() {
        HarnessCase care = harness.begin(0);
        harness.change(harness.midwife, care, harness.extra(harness.midwife, care, 8));
        CaseView logged = harness.change(harness.carer, care, HarnessCare.visit(3, 20));
        CareCase kept = harness.kept(care);
        assertThat(CareLine.of(kept, 0).toString())
                .contains(kept.mother().insured(), "2027-03")
                .doesNotContain(
                        logged.name(),
                        "Ooievaar",
                        "2027-03-",
                        "jaundice",
                        kept.ids().secret().toHex());
    }
}
