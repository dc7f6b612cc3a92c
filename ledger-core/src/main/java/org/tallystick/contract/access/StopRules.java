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
import org.tallystick.internal.contract.Acts;
import org.tallystick.internal.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;

/** The stop button of {@link AccessContract}: who may request a stop or take it back. {@link Stops} works out their effect. */
final class StopRules {
    /** Without these the organisations could neither govern the ledger, nor end a stop, nor erase personal data. */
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

    StopRules(AccessContract roles, StateMap<Target, StopRequests> requests, StateMap<Target, Stops> stops) {
        this.roles = roles;
        this.requests = requests;
        this.stops = stops;
    }

    void stop(Stop call, CallContext context) throws ContractRevert {
        String contract = call.veto().contract();
        String organisation = call.veto().organisation();
        requireStopper(context, organisation);
        if (context.sender().equals(GovernanceContract.ACCOUNT) && !organisation.isEmpty()) {
            // The governors may not use an organisation's name, as its stoppers could take their request back.
            throw notAStopper(context, organisation);
        }
        Instant now = context.timestamp();
        Instant until = call.halt().until();
        boolean endsInTime = until.isAfter(now) && !until.isAfter(now.plus(AccessContract.MAX_STOP));
        if (UNSTOPPABLE.contains(contract) || !endsInTime) {
            throw new ContractRevert(new CannotStop());
        }
        requireCall(context, contract, call.halt().call());

        List<StopRequest> standing = Stops.standing(
                requestsFor(context, contract),
                request -> isStopper(context, request.account(), request.organisation()),
                now);
        StopRequest added = new StopRequest(organisation, context.sender(), call.halt());
        Bytes subject = subjectOf(contract, added);
        if (standing.stream().anyMatch(request -> isCutShort(request, added))) {
            context.requireNotOvertaken(STOP, subject);
        }
        context.noteAct(STOP, subject);
        setRequests(context, contract, Stops.with(standing, added));
        context.emit(new StopWanted(call.veto(), call.halt()));
    }

    void resume(Resume call, CallContext context) throws ContractRevert {
        String contract = call.veto().contract();
        String organisation = call.veto().organisation();
        requireStopper(context, organisation);
        requireCall(context, contract, ANY_CALL);
        List<StopRequest> staying = requestsFor(context, contract).stream()
                .filter(request -> !request.organisation().equals(organisation) || isUnseen(context, contract, request))
                .toList();
        setRequests(context, contract, staying);
        if (staying.stream().noneMatch(request -> request.organisation().equals(organisation))) {
            context.emit(new StopEnded(call.veto()));
        }
    }

    /**
     * Whether a request outlasts a decided {@link Resume}, because it came after the proposal or order. That call does not revert, or
     * one stopper could veto a proposal. A dismissed stopper's request never stays, or renewing it would defeat its dismissal.
     */
    private boolean isUnseen(CallContext context, String contract, StopRequest request) {
        return Acts.isOvertaken(context, STOP, subjectOf(contract, request))
                && isStopper(context, request.account(), request.organisation());
    }

    private static boolean isCutShort(StopRequest request, StopRequest by) {
        return request.organisation().equals(by.organisation())
                && request.halt().call().equals(by.halt().call())
                && request.halt().until().isAfter(by.halt().until());
    }

    /** The names of contracts and calls have no slash. */
    private static Bytes subjectOf(String contract, StopRequest request) {
        return Bytes.utf8(contract + "/" + request.halt().call() + "/" + request.organisation());
    }

    List<StopRequest> requestsFor(StateReader state, String contract) {
        return requests.get(state, new Target(contract)).map(StopRequests::all).orElse(List.of());
    }

    /** Stores the requests about a contract, and the stops that follow from them. */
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
        return roles.holds(context, stopper, Amount.ZERO, context.timestamp());
    }

    private static ContractRevert notAStopper(CallContext context, String organisation) {
        return new ContractRevert(new MissingRole(context.sender(), AccessContract.STOPPER, organisation, Amount.ZERO));
    }
}
