package org.tallystick.examples.municipality.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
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
        assertThat(Complaints.hasRoom(flood, DESK)).isFalse();
        assertThat(Complaints.hasRoom(flood, FIRST)).isTrue();
    }

    @Test
    void aParentUsesUpOnlyTheirOwn() {
        List<Inquiry> flood = complaints(Complaints.MAX_OF_A_PARENT, FIRST);
        assertThat(Complaints.hasRoom(flood, FIRST)).isFalse();
        assertThat(Complaints.hasRoom(flood, Optional.of(Parent.SECOND))).isTrue();
        assertThat(Complaints.hasRoom(flood, DESK)).isTrue();
    }
}
