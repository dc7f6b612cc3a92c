package org.tallystick.examples.municipality.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;

class BillingTaskTest {
    private final HarnessRegion region = new HarnessRegion();

    @Test
    void theServiceBillsAfterThePeriodAndOnlyOnce() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region).periods(Cycle.MONTH, false));
        WorkEntry early = deal.hours(3, 10);
        WorkEntry late = deal.hours(3, 5);
        deal.accepted(early);
        deal.supplier().runTasks();
        deal.accepted(late);
        assertThat(deal.work(early).invoice()).isEmpty();

        region.advanceTo(LocalDate.of(2027, 4, 1));
        deal.supplier().runTasks();
        long height = region.harness().nextHeight();
        deal.runBilling();

        assertThat(deal.work(early).invoice())
                .isPresent()
                .isEqualTo(deal.work(late).invoice());
        assertThat(region.harness().nextHeight()).isEqualTo(height);
    }

    @Test
    void itGivesNoticeAndBillsWhatSilenceHasAccepted() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region).silence(14, 500_000));
        WorkEntry work = deal.hours(2, 10);
        deal.approved(work);
        deal.client().clerk().call(new AcknowledgeWork(List.of(work.id())));

        region.advance(Duration.ofDays(1));
        deal.runBilling();
        assertThat(deal.work(work).state()).isEqualTo(WorkState.NOTICED);
        region.advance(Duration.ofDays(14));
        deal.runBilling();
        deal.runBilling();

        ShowInvoice show = new ShowInvoice(deal.work(work).invoice().orElseThrow());
        assertThat(deal.client().call(deal.client().teamLead(), show).works())
                .singleElement()
                .satisfies(accepted -> assertThat(accepted.silenceSince())
                        .isEqualTo(deal.work(work).trail().noticed())
                        .isPresent());
    }

    @Test
    void afterARevertItPausesAndThenContinues() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));
        WorkEntry work = deal.hours(2, 10);
        deal.accepted(work);
        Clerk stopped = (Clerk) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Clerk.class}, (self, method, given) -> {
                    throw new RevertedException("Stopped", "the contract is stopped");
                });
        BillingTask billing = new BillingTask(deal.supplier().organisation());

        assertThatThrownBy(() -> billing.run(stopped)).isInstanceOf(RevertedException.class);
        billing.run(stopped);
        region.advance(BillingTask.REVERT_BACKOFF);
        billing.run(deal.supplier().clerk());

        assertThat(deal.work(work).state()).isEqualTo(WorkState.BILLED);
    }
}
