package org.tallystick.contract.approvals;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.NotAsPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.OpenTooLong;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderApproved;
import org.tallystick.contract.approvals.ApprovalsContract.OrderExpired;
import org.tallystick.contract.approvals.ApprovalsContract.OrderPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.OrderRejected;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Reject;
import org.tallystick.contract.approvals.ApprovalsContract.SamePerson;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Handlers for preparing, approving and rejecting orders.
 *
 * <p>A session key's role is checked only when its signed statement is submitted: it loses the role at sign-out, and its
 * signatures must remain valid. A device survives sign-out, so it is checked again on each later use of a signature.
 */
record SigningRules(
        OrderRepository book, Enrolments enrolments, DeviceRules devices, StateMap<AccountId, Office> offices) {
    Hash prepare(Prepare call, CallContext context) throws ContractRevert {
        PrepareOrder prepared = context.accept(call.signed());
        Office office = prepared.office();
        Signatory preparer = confirmedSignatory(context, call.signed().signer(), office.role(), office.scope());
        if (!context.timestamp().isBefore(prepared.expiresAt())) {
            throw new ContractRevert(new OrderExpired(prepared.expiresAt()));
        }
        if (prepared.expiresAt().isAfter(context.timestamp().plus(ApprovalsContract.MAX_OPEN))) {
            throw new ContractRevert(new OpenTooLong());
        }
        requireSubmitter(context, office);
        Hash id = prepared.id(context.chainId(), preparer.account());
        book.add(context, id, prepared, preparer);
        if (offices.get(context, office.account()).isEmpty()) {
            offices.put(context, office.account(), office);
        }
        context.emit(new OrderPrepared(id, office, prepared.kind(), preparer.person()));
        return id;
    }

    void approve(Approve call, CallContext context) throws ContractRevert {
        ApproveOrder approval = context.accept(call.signed());
        Order order = book.require(context, approval.order(), OrderState.PREPARED);
        Office office = order.office();
        if (!approval.office().equals(office) || !approval.hash().equals(order.hash())) {
            throw new ContractRevert(new NotAsPrepared());
        }
        Signatory approver = confirmedSignatory(context, call.signed().signer(), office.approverRole(), office.scope());
        if (approver.person().equals(order.preparer().person())) {
            throw new ContractRevert(new SamePerson());
        }
        devices.requireSignersAuthorised(context, order);
        requireSubmitter(context, office);
        book.approve(context, approval.order(), order, approver);
        context.emit(new OrderApproved(approval.order(), approver.person()));
    }

    void reject(Reject call, CallContext context) throws ContractRevert {
        Hash id = context.accept(call.signed()).order();
        Order order = book.require(context, id, OrderState.PREPARED, OrderState.APPROVED);
        Signatory rejecter = holderOfEitherRole(context, call.signed().signer(), order.office());
        book.reject(context, id, order, rejecter);
        context.emit(new OrderRejected(id, rejecter.person()));
    }

    private static void requireSubmitter(CallContext context, Office office) throws ContractRevert {
        if (isRestricted(context, office)) {
            context.requireRole(ApprovalsContract.CLERK, office.scope(), Amount.ZERO);
        }
    }

    private static boolean isRestricted(CallContext context, Office office) {
        try {
            context.query(new AccessContract.RequireRole(
                    office.account(), ApprovalsContract.RESTRICTED, office.scope(), Amount.ZERO, context.timestamp()));
            return true;
        } catch (ContractRevert missingRole) {
            return false;
        }
    }

    private Signatory holderOfEitherRole(CallContext context, AccountId account, Office office) throws ContractRevert {
        try {
            return signatory(context, account, office.role(), office.scope());
        } catch (ContractRevert noPreparer) {
            return signatory(context, account, office.approverRole(), office.scope());
        }
    }

    /** Rejection needs no confirmed device, since it gives an attacker nothing. */
    private Signatory confirmedSignatory(CallContext context, AccountId account, String role, String scope)
            throws ContractRevert {
        Signatory signatory = signatory(context, account, role, scope);
        devices.requireDevice(context, scope, account);
        return signatory;
    }

    private Signatory signatory(CallContext context, AccountId account, String role, String scope)
            throws ContractRevert {
        context.query(new AccessContract.RequireRole(account, role, scope, Amount.ZERO, context.timestamp()));
        return new Signatory(account, enrolments.requirePerson(context, scope, account), context.timestamp());
    }
}
