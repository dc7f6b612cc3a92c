package org.tallystick.application.internal.signin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class StaffRolesTest {
    private static final AccountId KEY = new AccountId(Hash.ofWords(1, 0, 0, 0));
    private static final Holder OFFICER = new Holder("officer", KEY, "Assen");
    private static final Holder MANAGER = new Holder("manager", KEY, "Assen");

    private final StaffRoles roles =
            new StaffRoles("Assen", Map.of("officer", Set.of("welfare", "heads"), "manager", Set.of("heads")));

    @Test
    void onlyTheExactNameOfAGroupGivesARole() {
        assertThat(roles.ofGroups(Set.of("heads", "canteen"))).containsExactly("manager", "officer");
        assertThat(roles.ofGroups(Set.of("Welfare", "welfare/guests", "officer")))
                .isEmpty();
    }

    @Test
    void aRenewalTakesAwayWhatThePersonHasLost() {
        Terms terms = new Terms(Optional.of(Instant.EPOCH), Amount.ZERO);

        assertThat(roles.signIn(KEY, Hash.ZERO, List.of("officer"), Instant.EPOCH))
                .containsExactly(
                        new Enrol("Assen", KEY, Hash.ZERO), new Revoke(MANAGER), new GrantToGuest(OFFICER, terms));
    }

    @Test
    void signingOutRevokesAll() {
        assertThat(roles.signOut(KEY)).containsExactly(new Revoke(MANAGER), new Revoke(OFFICER));
    }
}
