package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract.RequireRole;
import org.tallystick.contract.approvals.ApprovalsContract.PersonOf;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.WorkRecords.BeyondMandate;
import org.tallystick.contracts.agreement.WorkRecords.NotInFunction;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.UnconfirmedDevice;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Authorisation checks for acting on behalf of a party: as its office, its clerk, a staff member, or an external supplier's key. */
record Signatories(AgreementTables tables) {
    /** The roles that prepare and withdraw work statements. */
    static final List<String> PREPARERS = List.of(Agreement.TEAM_LEAD, Agreement.BUDGET_HOLDER, Agreement.MANAGER);

    /** The roles that can have a mandate. */
    static final List<String> DECIDERS = List.of(Agreement.BUDGET_HOLDER, Agreement.MANAGER);

    /** Requires an order from a member's office whose role covers the amount. */
    static void requireOffice(CallContext context, String member, Amount amount) throws ContractRevert {
        context.requireRole(Agreement.SIGNATORY, member, amount);
        context.approvals().requireApproval();
    }

    /** Requires the caller to be a clerk of the party's host node. */
    static void requireClerk(CallContext context, Party party) throws ContractRevert {
        context.requireRole(Agreement.CLERK, party.host(), Amount.ZERO);
    }

    static boolean isClerk(CallContext context, Party party) {
        return hasRole(context, context.sender(), Agreement.CLERK, party);
    }

    static void requireClerkOrOffice(CallContext context, Party party) throws ContractRevert {
        if (!isClerk(context, party)) {
            requireOffice(context, party.host(), Amount.ZERO);
        }
    }

    /** Requires the current key of an outside supplier that is not suspended. */
    Signoff outsideSupplier(CallContext context, Party party, AccountId key) throws ContractRevert {
        PartyRow row = tables.party(context, party);
        require(row.key().equals(Optional.of(key)), new NotAParty());
        require(row.suspended().isEmpty(), new SupplierSuspended());
        requireNoStaff(context, party, key);
        return new Signoff(key, key.hash(), context.timestamp());
    }

    static void requireNoStaff(StateReader state, Party outside, AccountId key) throws ContractRevert {
        require(state.query(new PersonOf(outside.host(), key)).isEmpty(), new BothSides());
    }

    /** Requires an enrolled person who currently has one of the roles. Sufficient for actions that gain nothing. */
    static Signoff person(CallContext context, Party member, AccountId key, List<String> roles) throws ContractRevert {
        boolean hasFunction = roles.stream().anyMatch(role -> hasRole(context, key, role, member));
        Optional<Hash> person = context.query(new PersonOf(member.host(), key));
        require(hasFunction && person.isPresent(), new NotInFunction(member));
        return new Signoff(key, person.orElseThrow(), context.timestamp());
    }

    /** Also requires a confirmed device, so that a registrar cannot have forged the person. */
    static Signoff confirmedPerson(CallContext context, Party member, AccountId key, List<String> roles)
            throws ContractRevert {
        Signoff person = person(context, member, key, roles);
        require(context.query(new IsConfirmed(member.host(), key)), new UnconfirmedDevice());
        return person;
    }

    /** Requires a confirmed person with a role whose mandate covers this work and what the person has signed for its period. */
    Signoff mandated(CallContext context, Party member, AccountId key, SigningLimits limits, WorkRow work)
            throws ContractRevert {
        Signoff person = confirmedPerson(context, member, key, DECIDERS);
        Amount highest = Amount.ZERO;
        for (String role : DECIDERS) {
            Amount limit = role.equals(Agreement.MANAGER) ? limits.manager() : limits.budgetHolder();
            if (isAtMost(highest, limit) && hasRole(context, key, role, member)) {
                highest = limit;
            }
        }
        long signed = tables.count(context, AgreementHashes.signedCents(work.entry(), member, person.person()));
        require(isAtMost(work.amount().plus(Amount.of(signed)), highest), new BeyondMandate(highest));
        return person;
    }

    private static boolean hasRole(CallContext context, AccountId key, String role, Party party) {
        try {
            context.query(new RequireRole(key, role, party.host(), Amount.ZERO, context.timestamp()));
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }
}
