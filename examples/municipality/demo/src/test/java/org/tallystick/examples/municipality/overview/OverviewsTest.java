package org.tallystick.examples.municipality.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PendingTask;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.NextStep;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;
import org.tallystick.examples.municipality.overview.OverviewOperations.StartingStep;
import org.tallystick.model.AccountId;

@Tag("slow")
class OverviewsTest {
    private final HarnessRegion region = new HarnessRegion();

    private static Optional<NextStep> nextStep(HarnessOrganisation side, AccountId person) {
        return side.call(person, new ShowOverview(Optional.empty())).nextStep();
    }

    @Test
    void aNewcomerIsLedStepByStepToAFirstInvoice() {
        HarnessOrganisation client = region.organisation("waterdam");
        AccountId holder = client.budgetHolder(0);
        assertThat(nextStep(client, holder)).contains(new NextStep(StartingStep.PARTICULARS, true, Optional.empty()));
        assertThat(nextStep(client, client.teamLead()))
                .contains(new NextStep(StartingStep.PARTICULARS, false, Optional.empty()));

        OfferedTerms offer = HarnessDeal.terms(region).build();
        HarnessOrganisation supplier = region.organisation("rivierstad");
        assertThat(nextStep(client, holder)).contains(new NextStep(StartingStep.PROPOSE, true, Optional.empty()));

        Draft order = client.call(holder, new ProposeAgreement(offer));
        assertThat(nextStep(client, holder)).flatMap(NextStep::order).contains(order.draftOrder());

        client.approve(order);
        assertThat(nextStep(client, holder)).map(NextStep::step).contains(StartingStep.SIGN);

        assertThat(supplier.organisation().kit().workQueue().tasksOf(supplier.budgetHolder(0)))
                .extracting(PendingTask::kind)
                .contains(ChoreKind.SIGN_TERMS.name());
        Kit kit = supplier.organisation().kit();
        assertThat(kit.workQueue().tasksOf(kit.service())).isEmpty();
        assertThat(new Overviews(supplier.organisation(), new Agreements(supplier.organisation()))
                        .pendingTasks(kit.service()))
                .extracting(PendingTask::kind)
                .contains(ChoreKind.SIGN_TERMS.name());

        supplier.carryOut(HarnessTerms.signing(offer));
        assertThat(nextStep(client, holder)).contains(new NextStep(StartingStep.STATE, false, Optional.empty()));
        assertThat(nextStep(supplier, supplier.teamLead()))
                .contains(new NextStep(StartingStep.STATE, true, Optional.empty()));

        HarnessDeal deal = new HarnessDeal(region, client, supplier, offer);
        deal.accepted(deal.hours(2, 10));
        assertThat(nextStep(client, holder)).map(NextStep::step).contains(StartingStep.ACCEPT);

        deal.runBilling();
        assertThat(nextStep(client, holder)).isEmpty();
    }

    @Test
    void eachKindOfTaskHasALabel() throws IOException {
        Path texts = Path.of("../src/main/resources/org/tallystick/examples/municipality/pages/overview/en.js");
        String english = Files.readString(texts);

        assertThat(ChoreKind.values()).allMatch(kind -> english.contains("'task." + kind + "'"));
    }

    @Test
    void aPersonWhoHasLeftSeesNothing() {
        HarnessOrganisation client = region.organisation("waterdam");
        client.dismiss(client.manager(), Organisation.MANAGER);

        client.rejects("NotAllowed", client.manager(), new ShowOverview(Optional.empty()));
    }
}
