package org.tallystick.application.internal.signin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The roles of an organisation's staff, and the calls that grant and revoke them.
 *
 * @param groupsByRole the provider's groups whose members get each role
 */
public record StaffRoles(String organisation, Map<String, Set<String>> groupsByRole) {
    /** The role that marks a person who may not sign in. Its holder is the pseudonym, taken as an account without keys. */
    public static final String SHUT_OUT = "shut-out";

    /** The admin role of the gateway's readers. It cannot be the registrar, whose scope is an organisation. */
    public static final String READER_ADMIN = "reader-admin";

    /** All roles, sorted. */
    public List<String> all() {
        return groupsByRole.keySet().stream().sorted().toList();
    }

    List<String> ofGroups(Set<String> groups) {
        return all().stream()
                .filter(role -> groupsByRole.get(role).stream().anyMatch(groups::contains))
                .toList();
    }

    /** Enrols a key, and leaves it with exactly these roles and that of a reader. */
    List<Call<?>> signIn(AccountId key, Hash person, List<String> roles, Instant until) {
        List<Call<?>> calls = new ArrayList<>();
        calls.add(new ApprovalsContract.Enrol(organisation, key, person));
        for (String role : all()) {
            Holder holder = new Holder(role, key, organisation);
            calls.add(roles.contains(role) ? grant(holder, until) : new Revoke(holder));
        }
        calls.add(grant(reader(key), until));
        return calls;
    }

    List<Call<?>> signOut(AccountId key) {
        List<Call<?>> calls = new ArrayList<>();
        all().forEach(role -> calls.add(new Revoke(new Holder(role, key, organisation))));
        calls.add(new Revoke(reader(key)));
        return calls;
    }

    Call<?> shutOut(Hash person, Instant until) {
        return grant(mark(person), until);
    }

    Call<?> letBackIn(Hash person) {
        return new Revoke(mark(person));
    }

    private Holder mark(Hash person) {
        return new Holder(SHUT_OUT, new AccountId(person), organisation);
    }

    private static Holder reader(AccountId key) {
        return new Holder(HttpGateway.ROLE, key, AccessContract.EVERYWHERE);
    }

    private static Call<?> grant(Holder holder, Instant until) {
        return new GrantToGuest(holder, new Terms(Optional.of(until), Amount.ZERO));
    }
}
