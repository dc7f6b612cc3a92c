package org.tallystick.application.internal.signin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The roles of an organisation's staff, and the calls that grant and revoke them.
 *
 * @param groupsByRole the provider's groups whose members get each role
 */
public record StaffRoles(String organisation, Map<String, Set<String>> groupsByRole) {
    /** The role that marks a locked-out user. It is granted to the pseudonym, treated as a keyless account. */
    public static final String LOCKOUT_ROLE = "shut-out";

    /** All roles, sorted. */
    public List<String> all() {
        return groupsByRole.keySet().stream().sorted().toList();
    }

    public List<String> ofGroups(Set<String> groups) {
        return all().stream()
                .filter(role -> groupsByRole.get(role).stream().anyMatch(groups::contains))
                .toList();
    }

    /** Enrols a key and sets its roles to exactly these. */
    public List<Call<?>> signIn(AccountId key, Hash person, List<String> roles, Instant until) {
        List<Call<?>> calls = new ArrayList<>();
        calls.add(new ApprovalsContract.Enrol(organisation, key, person));
        for (String role : all()) {
            Holder holder = new Holder(role, key, organisation);
            calls.add(roles.contains(role) ? grant(holder, until) : new Revoke(holder));
        }
        return calls;
    }

    public List<Call<?>> signOut(AccountId key) {
        return all().stream()
                .<Call<?>>map(role -> new Revoke(new Holder(role, key, organisation)))
                .toList();
    }

    public Call<?> lockOut(Hash person, Instant until) {
        return grant(lockoutOf(person), until);
    }

    public Call<?> unlock(Hash person) {
        return new Revoke(lockoutOf(person));
    }

    public Holder lockoutOf(Hash person) {
        return new Holder(LOCKOUT_ROLE, new AccountId(person), organisation);
    }

    private static Call<?> grant(Holder holder, Instant until) {
        return new GrantToGuest(holder, new Terms(Optional.of(until), Amount.ZERO));
    }
}
