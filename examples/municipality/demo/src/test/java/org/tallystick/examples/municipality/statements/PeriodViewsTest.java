package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.Stop;
import org.tallystick.contract.access.AccessContract.Veto;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkOperations.ProveStatement;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkForm;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkPeriod;
import org.tallystick.examples.municipality.statements.WorkViews.ShownWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBar;
import org.tallystick.examples.municipality.statements.WorkViews.WorkForm;
import org.tallystick.examples.municipality.statements.WorkViews.WorkPeriodView;
import org.tallystick.model.Hash;

class PeriodViewsTest {
    private final HarnessWork work = new HarnessWork(
            terms -> terms.maximum(2_000_000).mandates(2_000_000, 100_000).silence(14, 2_000_000));
    private final HarnessOrganisation town = work.client;
    private final HarnessOrganisation village = work.supplier;

    @Test
    void anApproverSeesLinesCodesWhatIsLeftAndWhatCanBeSigned() {
        List<Hash> works = work.prepare("Anna Bos;Adviser;1-2-2027;8", "A. Bos;Adviser;;20");
        assertThat(work.period(town, town.manager()).works()).isEmpty();
        assertThat(work.shown(village, works.get(1)).bar()).contains(WorkBar.MANDATE);
        village.call(village.budgetHolder(0), work.verdict(village.budgetHolder(0), WorkDecision.APPROVE, works));

        WorkPeriodView view = work.period(town, town.manager());
        assertThat(view.left()).isEqualTo(1_776_000);
        assertThat(view.clientCodes()).isEqualTo(work.offer.wording().client());
        assertThat(view.budgetLeft()).isPresent();
        assertThat(work.period(village, village.manager()).budgetLeft()).isEmpty();
        ShownWork anna = work.shown(town, works.get(0));
        assertThat(anna.sheet().orElseThrow().lines()).hasSize(1);
        assertThat(anna.warnings()).containsExactly(WorkFinding.SIMILAR_NAME.about("Anna Bos", "A. Bos"));
        assertThat(anna.decisions()).containsExactly(WorkDecision.ACCEPT, WorkDecision.DISPUTE);
        assertThat(work.shown(town, works.get(1)).decisions()).containsExactly(WorkDecision.DISPUTE);
    }

    @Test
    void aThirdOrganisationSeesNothing() {
        Hash id = work.approved("Anna;Adviser;;8").get(0);
        HarnessOrganisation city = HarnessTerms.member(work.region, "city");
        assertThat(city.call(city.manager(), new ListWork(Optional.empty())).sums())
                .isEmpty();
        city.rejects("NoAgreement", city.manager(), new ShowWorkPeriod(work.agreement, FEBRUARY));
        city.rejects("NotFound", city.manager(), new ProveStatement(id));
        town.rejects("NotAllowed", work.region.account("stranger"), new ShowWorkPeriod(work.agreement, FEBRUARY));
    }

    @Test
    void theFormSuggestsTheLastPeriodThatIsOver() {
        WorkForm form = village.call(village.teamLead(), new ShowWorkForm(work.agreement));
        assertThat(form.periods()).containsExactly(FEBRUARY.plusMonths(1), FEBRUARY, FEBRUARY.minusMonths(1));
        assertThat(form.suggested()).contains(FEBRUARY);
    }

    @Test
    void theResponsePeriodIsSuspendedDuringAPause() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        work.region.settle();
        work.region.advance(Duration.ofDays(1));
        work.region.settle();
        Instant before = work.shown(town, works.get(0)).silenceAt().orElseThrow();
        Halt halt = new Halt("", "audit", work.region.now().plus(Duration.ofDays(20)));
        work.region.decide(new Stop(new Veto("agreement", ""), halt));
        work.region.advance(Duration.ofDays(15));
        work.region.settle();
        assertThat(work.period(town, town.manager()).isStopped()).isTrue();
        assertThat(work.states(works)).containsExactly(WorkState.NOTICED);
        assertThat(work.shown(town, works.get(0)).silenceAt().orElseThrow())
                .isAfterOrEqualTo(before.plus(Duration.ofDays(15)));
    }

    @Test
    void aSupplierCannotSignInTheNameOfTheClientsStaff() {
        Hash borrowed = village.manager().hash();
        town.clerk().file(Edit.create(borrowed, new StaffName("A colleague")));

        assertThat(work.shown(town, work.approved("Anna;Adviser;;8").get(0)).names())
                .isEmpty();
    }
}
