package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Access;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PendingTask;
import org.tallystick.application.WorkQueue;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.harness.HarnessService;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.requests.RequestOperations.AskQuestion;
import org.tallystick.model.AccountId;

/** The kit's work queue with the town's sources. */
class WorkQueueTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final AccountId officer = town.account("first officer");
    private final AccountId colleague = town.account("second officer");

    private List<PendingTask> tasksOf(AccountId key) {
        return town.town().kit().workQueue().tasksOf(key);
    }

    private List<String> kindsOf(AccountId key) {
        return tasksOf(key).stream().map(PendingTask::kind).toList();
    }

    @Test
    void workIsListedOldestFirstAndOnlyForStaff() {
        AccountId shop = people.shop("Fiets", people.scheme("Kind"));
        town.advance(Duration.ofMinutes(1));
        Instant first = town.now();
        people.registered("Speelgoed");
        town.advance(Duration.ofMinutes(1));
        town.call(shop, new AskQuestion("When do you pay?"));
        town.advance(Duration.ofMinutes(1));
        people.registered("Kleding");

        assertThat(kindsOf(officer)).containsExactly("ShopRegistrations", "Questions");
        assertThat(tasksOf(officer).get(0).count()).isEqualTo(2);
        assertThat(tasksOf(officer).get(0).since().orElseThrow()).isBetween(first, first.plusSeconds(59));
        assertThat(tasksOf(shop)).isEmpty();
    }

    @Test
    void anOrderReplacesItsTaskAndWaitsForAnotherPerson() {
        Scheme scheme = people.scheme("Kind");
        Family family = people.family("Aal", scheme);
        assertThat(kindsOf(officer)).containsExactly("DueLetters");
        people.pay(people.key(family, scheme), people.shop("Fiets", scheme), 500);
        assertThat(kindsOf(officer)).contains("PeriodToClose");

        Draft order =
                town.officer(new PreparePeriod(List.of(), List.of(), List.of())).order();
        assertThat(kindsOf(officer)).doesNotContain("PeriodToClose", WorkQueue.APPROVAL);
        assertThat(tasksOf(colleague))
                .extracting(PendingTask::link)
                .contains("order?id=" + order.draftOrder().toHex());

        town.approve(order);
        assertThat(kindsOf(colleague)).contains("PaymentFile").doesNotContain("PeriodToClose", WorkQueue.APPROVAL);
    }

    @Test
    void aSourceThatFailsIsReportedAndHidesNothing() {
        people.registered("Speelgoed");
        new HarnessService((HarnessKit) town.town().kit()).pendingTasks(Access.staff(Town.OFFICER), key -> {
            throw new IllegalStateException("broken");
        });

        assertThat(kindsOf(officer)).containsExactly("ShopRegistrations", WorkQueue.UNAVAILABLE);
    }
}
