package org.tallystick.contract.access;

import java.time.Instant;
import java.util.List;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract.CannotStop;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.access.AccessContract.Resume;
import org.tallystick.contract.access.AccessContract.Stop;
import org.tallystick.contract.access.AccessContract.StopEnded;
import org.tallystick.contract.access.AccessContract.StopRequest;
import org.tallystick.contract.access.AccessContract.StopRequests;
import org.tallystick.contract.access.AccessContract.StopWanted;
import org.tallystick.contract.access.AccessContract.Target;
import org.tallystick.contract.access.AccessContract.UnknownCall;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;

/** Emergency stop handlers of {@link AccessContract}: authorises and stores stop requests. {@link Stops} computes their effect. */
final class EmergencyStopRules {
    /** Contracts needed to govern the ledger, end a pause, and erase personal data. */
    private static final List<String> UNSTOPPABLE = List.of(
            AccessContract.ID.name(),
            GovernanceContract.ID.name(),
            AccountsContract.ID.name(),
            "attachments",
            Genesis.STAKING_CONTRACT.name(),
            Genesis.MEMBERS_CONTRACT.name(),
            Genesis.REGISTRY_CONTRACT.name());

    private static final String ANY_CALL = "";
    private static final String STOP = "stop";

    private final AccessContract roles;
    private final StateMap<Target, StopRequests> requests;
    private final StateMap<Target, Stops> stops;

    EmergencyStopRules(AccessContract roles, StateMap<Target, StopRequests> requests, StateMap<Target, Stops> stops) {
        this.roles = roles;
        this.requests = requests;
        this.stops = stops;
    }

    void stop(Stop call, CallContext context) throws ContractRevert {
        String contract = call.veto().contract();
        String organisation = call.veto().organisation();
        requireStopper(context, organisation);
        if (context.sender().equals(GovernanceContract.ACCOUNT) && !organisation.isEmpty()) {
            // The governors may not use an organisation's name, as its stoppers could then withdraw their request.
            throw notAStopper(context, organisation);
        }
        Instant now = context.timestamp();
        Instant until = call.halt().until();
        boolean endsInTime = until.isAfter(now) && !until.isAfter(now.plus(AccessContract.MAX_STOP));
        if (UNSTOPPABLE.contains(contract) || !endsInTime) {
            throw new ContractRevert(new CannotStop());
        }
        requireCall(context, contract, call.halt().call());

        List<StopRequest> standing = Stops.effectiveRequests(
                requestsFor(context, contract),
                request -> isStopper(context, request.account(), request.organisation()),
                now);
        StopRequest added = new StopRequest(organisation, context.sender(), call.halt());
        Bytes subject = subjectOf(contract, added);
        if (standing.stream().anyMatch(request -> isShortenedBy(request, added))) {
            context.approvals().requireNotSuperseded(STOP, subject);
        }
        context.approvals().recordAction(STOP, subject);
        setRequests(context, contract, Stops.with(standing, added));
        context.emit(new StopWanted(call.veto(), call.halt()));
    }

    void resume(Resume call, CallContext context) throws ContractRevert {
        String contract = call.veto().contract();
        String organisation = call.veto().organisation();
        requireStopper(context, organisation);
        requireCall(context, contract, ANY_CALL);
        List<StopRequest> staying = requestsFor(context, contract).stream()
                .filter(request ->
                        !request.organisation().equals(organisation) || survivesResume(context, contract, request))
                .toList();
        setRequests(context, contract, staying);
        if (staying.stream().noneMatch(request -> request.organisation().equals(organisation))) {
            context.emit(new StopEnded(call.veto()));
        }
    }

    /**
     * Returns whether a request survives a {@link Resume} because it is newer than the proposal or order. The call does not
     * revert, since one stopper could then veto a proposal. A revoked stopper's request never survives, since renewing it would
     * defeat the revocation.
     */
    private boolean survivesResume(CallContext context, String contract, StopRequest request) {
        return ActionTracker.isOvertaken(context, STOP, subjectOf(contract, request))
                && isStopper(context, request.account(), request.organisation());
    }

    private static boolean isShortenedBy(StopRequest request, StopRequest by) {
        return request.organisation().equals(by.organisation())
                && request.halt().call().equals(by.halt().call())
                && request.halt().until().isAfter(by.halt().until());
    }

    /** Unambiguous, because contract and call names cannot contain a slash. */
    private static Bytes subjectOf(String contract, StopRequest request) {
        return Bytes.utf8(contract + "/" + request.halt().call() + "/" + request.organisation());
    }

    List<StopRequest> requestsFor(StateReader state, String contract) {
        return requests.get(state, new Target(contract)).map(StopRequests::all).orElse(List.of());
    }

    /** Stores a contract's stop requests and the resulting emergency stops. */
    private void setRequests(CallContext context, String contract, List<StopRequest> all) {
        Target target = new Target(contract);
        requests.put(context, target, new StopRequests(all));
        stops.update(context, target, Stops.NONE, old -> old.after(all, context.timestamp()));
    }

    private static void requireCall(CallContext context, String contract, String call) throws ContractRevert {
        if (!((SystemContext) context).hasCall(contract, call)) {
            throw new ContractRevert(new UnknownCall(contract, call));
        }
    }

    private void requireStopper(CallContext context, String organisation) throws ContractRevert {
        if (!isStopper(context, context.sender(), organisation)) {
            throw notAStopper(context, organisation);
        }
    }

    private boolean isStopper(CallContext context, AccountId account, String organisation) {
        if (account.equals(GovernanceContract.ACCOUNT)) {
            return true;
        }
        Holder stopper = new Holder(AccessContract.STOPPER, account, organisation);
        return roles.hasRole(context, stopper, Amount.ZERO, context.timestamp());
    }

    private static ContractRevert notAStopper(CallContext context, String organisation) {
        return new ContractRevert(new MissingRole(context.sender(), AccessContract.STOPPER, organisation, Amount.ZERO));
    }
}
