package org.tallystick.examples.municipality.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.requests.RequestOperations.CloseComplaint;
import org.tallystick.examples.municipality.requests.RequestOperations.EnterComplaint;
import org.tallystick.examples.municipality.requests.RequestOperations.ShowInbox;
import org.tallystick.model.Hash;

class ComplaintsTest {
    private static final Optional<Parent> DESK = Optional.empty();
    private static final Optional<Parent> FIRST = Optional.of(Parent.FIRST);

    private static List<Inquiry> complaints(int count, Optional<Parent> author) {
        Hash id = Secrets.random();
        return Collections.nCopies(
                count, new Inquiry(id, author, Instant.EPOCH, "", Optional.empty(), Optional.of(id), true));
    }

    @Test
    void anOfficerUsesUpOnlyTheShareOfTheDesk() {
        List<Inquiry> flood = complaints(Complaints.MAX_AT_DESK, DESK);
        assertThat(Complaints.hasCapacity(flood, DESK)).isFalse();
        assertThat(Complaints.hasCapacity(flood, FIRST)).isTrue();
    }

    @Test
    void aParentUsesUpOnlyTheirOwn() {
        List<Inquiry> flood = complaints(Complaints.MAX_PER_PARENT, FIRST);
        assertThat(Complaints.hasCapacity(flood, FIRST)).isFalse();
        assertThat(Complaints.hasCapacity(flood, Optional.of(Parent.SECOND))).isTrue();
        assertThat(Complaints.hasCapacity(flood, DESK)).isTrue();
    }

    @Test
    void aSecondClosingNeverPutsAClosedComplaintBackIntoTheInbox() {
        HarnessTown town = new HarnessTown();
        HarnessPeople people = new HarnessPeople(town);
        Hash household = people.family("Aal", people.scheme("Kindpakket")).id();
        town.race().atEveryStep(race -> {
            town.officer(new EnterComplaint(household, "Rude at the desk"));
            Hash complaint = town.officer(new ShowInbox())
                    .questions()
                    .get(0)
                    .question()
                    .complaint()
                    .orElseThrow();
            Draft first = town.officer(new CloseComplaint(complaint, true, "We are sorry"));
            CloseComplaint second = new CloseComplaint(complaint, true, "It was so");

            Throwable rejection = race.run(() -> catchThrowable(() -> town.officer(second)), () -> town.approve(first));

            assertThat(Stream.ofNullable(rejection).map(Throwable::getMessage)).isSubsetOf("Overtaken", "NoDraft");
            assertThat(town.officer(new ShowInbox()).questions()).isEmpty();
        });
    }
}
