package org.tallystick.examples.municipality.suppliers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ListAgreements;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.DownloadInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ProveInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowYearEnd;
import org.tallystick.examples.municipality.invoices.Invoices;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.examples.municipality.overview.OverviewOperations.Overview;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;
import org.tallystick.examples.municipality.parties.PartiesPart.ListParties;
import org.tallystick.examples.municipality.statements.HarnessWork;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftCredit;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftMilestone;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftTyped;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkOperations.PrepareStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.ProveStatement;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkForm;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkPeriod;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SuspendOutsider;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An outside supplier bills through the operations of the other packages, and sees nothing of another party there. */
class SupplierSightTest {
    private static final String NAME = "Tuinwerk Jansen";
    private static final YearMonth PERIOD = HarnessWork.FEBRUARY;
    private static final ListInvoices INVOICES = new ListInvoices(Optional.empty(), Optional.empty(), false);

    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation town = HarnessTerms.member(region, "town");
    private final HarnessSupplier gardener =
            HarnessSupplier.registered(region, town, NAME).admitted();
    private final Hash agreement = agree();

    private Hash agree() {
        OfferedTerms offer = HarnessTerms.between(town.organisation().party(), gardener.party())
                .rate("Gardener", 5_000)
                .milestone("Hedge", 100_000)
                .build();
        HarnessTerms.agree(offer, town);
        HarnessTerms.signAsSupplier(region, town, gardener.key(), offer);
        return offer.agreement();
    }

    private DraftTyped tenHoursOf(String worker) {
        return new DraftTyped(agreement, PERIOD, HarnessWork.rows(worker + ";Gardener;;10"));
    }

    private PrepareStatements signed(AccountId key, WorkBatch batch) {
        return new PrepareStatements(
                batch.lines(),
                region.sign(key, (number, end, submitter) -> new WorkList(batch.entries(), number, end, submitter)));
    }

    private DecideStatements verdict(AccountId key, WorkDecision decision, List<Hash> works) {
        return new DecideStatements(
                region.sign(
                        key,
                        (number, end, submitter) -> new WorkVerdict(
                                decision, works, Amount.of(50_000), Optional.empty(), number, end, submitter)),
                Optional.empty());
    }

    private List<Hash> state(HarnessSupplier supplier, String worker) {
        return supplier.call(signed(
                supplier.key(), supplier.call(tenHoursOf(worker)).batches().get(0)));
    }

    private Hash bill(HarnessSupplier supplier, String worker) {
        List<Hash> works = state(supplier, worker);
        town.call(town.manager(), verdict(town.manager(), WorkDecision.ACCEPT, works));
        region.settle();
        return works.get(0);
    }

    private String xmlOf(int number) {
        byte[] xml = new Invoices(town.organisation()).xml(new InvoiceId(gardener.party(), 2027, number));
        return new String(xml, StandardCharsets.UTF_8);
    }

    private static void assertAllRejected(HarnessSupplier caller, Operation<?>... operations) {
        for (Operation<?> operation : operations) {
            assertThatThrownBy(
                            () -> caller.call(operation),
                            "%s",
                            operation.getClass().getSimpleName())
                    .isInstanceOf(OperationRejectedException.class);
        }
    }

    @Test
    void anotherSupplierOfTheSameClientSeesAndSignsNothingOfIt() {
        Hash billed = bill(gardener, "Anna");
        List<Hash> open = state(gardener, "Bram");
        WorkBatch batch = gardener.call(tenHoursOf("Carla")).batches().get(0);
        InvoiceId invoice = gardener.call(INVOICES).invoices().get(0).id();
        HarnessSupplier rival =
                HarnessSupplier.registered(region, town, "Hoveniers De Vries").admitted();

        assertThat(rival.call(new ListAgreements())).isEmpty();
        assertThat(rival.call(new ListWork(Optional.empty())).sums()).isEmpty();
        assertThat(rival.call(INVOICES).invoices()).isEmpty();
        assertThat(rival.call(new ListInvoices(Optional.empty(), Optional.of(agreement), false))
                        .invoices())
                .isEmpty();
        assertThat(rival.call(new ShowYearEnd(Optional.empty())).agreements()).isEmpty();
        Overview overview = rival.call(new ShowOverview(Optional.empty()));
        assertThat(overview.agreements()).isEmpty();
        assertThat(overview.budget()).isEmpty();
        assertAllRejected(
                rival,
                new ListParties(),
                new ShowAgreement(agreement, Optional.empty()),
                new ShowAgreement(agreement, Optional.of(1)),
                new ShowWorkPeriod(agreement, PERIOD),
                new ShowWorkForm(agreement),
                tenHoursOf("Anna"),
                new DraftMilestone(agreement, PERIOD, 0, ""),
                new DraftCredit(billed, List.of("1"), "curious"),
                new ProveStatement(billed),
                signed(rival.key(), batch),
                verdict(rival.key(), WorkDecision.WITHDRAW, open),
                verdict(rival.key(), WorkDecision.ACCEPT, open),
                new ShowInvoice(invoice),
                new DownloadInvoice(invoice, Profile.PEPPOL),
                new ProveInvoice(invoice, 0));
    }

    @Test
    void aSupplierNeitherAcceptsItsOwnWorkNorSeesItsClientsBudget() {
        List<Hash> open = state(gardener, "Anna");

        assertAllRejected(gardener, verdict(gardener.key(), WorkDecision.ACCEPT, open));
        assertThat(gardener.call(new ShowWorkPeriod(agreement, PERIOD)).budgetLeft())
                .isEmpty();
        assertThat(gardener.call(new ShowOverview(Optional.empty())).budget()).isEmpty();
    }

    @Test
    void aSuspendedSupplierReadsAndCannotSign() {
        bill(gardener, "Anna");
        List<Hash> works = state(gardener, "Cor");
        WorkBatch batch = gardener.call(tenHoursOf("Bram")).batches().get(0);
        DeclineTerms decline = new DeclineTerms(gardener.party(), agreement, 2, Hash.ZERO);

        town.call(town.manager(), new SuspendOutsider(gardener.party()));
        long height = region.harness().nextHeight();

        town.rejects("SupplierSuspended", gardener.key(), signed(gardener.key(), batch));
        town.rejects("SupplierSuspended", gardener.key(), verdict(gardener.key(), WorkDecision.WITHDRAW, works));
        town.rejects("SupplierSuspended", gardener.key(), HarnessTerms.word(region, gardener.key(), decline));
        assertThat(region.harness().nextHeight())
                .as("the thief of its code costs the host no transaction")
                .isEqualTo(height);
        assertThat(gardener.call(INVOICES).invoices()).hasSize(1);
    }

    @Test
    void withANewCodeAndAccountTheNumbersContinueAndAnOldInvoiceStaysTheSame() {
        bill(gardener, "Anna");
        String first = xmlOf(1);
        Particulars old = SupplierDesk.particulars(NAME);
        String iban = "NL91ABNA0417164300";
        Particulars next = new Particulars(
                NAME, old.street(), old.postcode(), old.city(), old.kind(), old.number(), old.vatNumber(), iban);
        HarnessSupplier again = HarnessSupplier.registered(town, region.account("new code"), next);

        town.carryOut(again.admission(Optional.of(gardener.party())));
        bill(again, "Bram");

        assertThat(xmlOf(1)).isEqualTo(first).contains(old.iban());
        assertThat(xmlOf(2)).contains(iban);
        town.rejects("NotAllowed", gardener.key(), INVOICES);
    }

    @Test
    void aSupplierWhoseKeyIsEnrolledDuringARequestDoesNotSeeWhatStaffSee() {
        region.race().atEveryStep(race -> {
            HarnessSupplier rival = HarnessSupplier.registered(region, town, "Hoveniers " + race.turn())
                    .admitted();
            Enrol enrol = new Enrol(town.id(), rival.key(), rival.key().hash());

            assertThat(race.run(() -> agreementsUnlessRejected(rival), () -> region.decide(enrol)))
                    .isEmpty();
        });
    }

    private static List<?> agreementsUnlessRejected(HarnessSupplier caller) {
        try {
            return caller.call(new ListAgreements());
        } catch (OperationRejectedException rejected) {
            return List.of();
        }
    }
}
