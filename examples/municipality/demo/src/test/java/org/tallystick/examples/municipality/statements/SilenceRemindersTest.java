package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Clerk;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.model.Hash;

class SilenceRemindersTest {
    @Test
    void theClientIsMailedWhenThePeriodBeginsAndShortlyBeforeItEnds() {
        HarnessRegion region = new HarnessRegion();
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region).silence(14, 1_000_000));
        Organisation client = deal.client().organisation();
        Clerk clerk = deal.client().clerk();
        Notifications notifications = client.kit().notifications();
        Hash team = notifications.team(Organisation.BUDGET_HOLDER);
        notifications.setContact(clerk, team, new Contact("budgets@example.org", "en"));
        SilenceReminders reminders = new SilenceReminders(client, new WorkRows(client));
        WorkEntry work = deal.hours(2, 11);
        deal.approved(work);
        clerk.call(new AcknowledgeWork(List.of(work.id())));

        reminders.run(clerk);
        assertThat(notifications.unsent(team)).isEmpty();
        clerk.call(new AnnounceSilence(List.of(work.id())));
        reminders.run(clerk);
        reminders.run(clerk);
        assertThat(notifications.unsent(team)).hasSize(1);
        region.harness().advance(Duration.ofDays(13));
        reminders.run(clerk);
        assertThat(notifications.unsent(team)).hasSize(2);
    }
}
