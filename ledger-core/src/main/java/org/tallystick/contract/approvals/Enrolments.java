package org.tallystick.contract.approvals;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.approvals.ApprovalsContract.AlreadyEnrolled;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Enrolled;
import org.tallystick.contract.approvals.ApprovalsContract.EnrolledAs;
import org.tallystick.contract.approvals.ApprovalsContract.Enrolment;
import org.tallystick.contract.approvals.ApprovalsContract.NotEnrolled;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Maps accounts to persons. Enrolment applies to exactly one scope, since pseudonyms are not comparable across scopes. */
record Enrolments(StateMap<Enrolment, EnrolledAs> rows) {
    static void requireRegistrar(CallContext context, String scope) throws ContractRevert {
        context.requireRole(ApprovalsContract.REGISTRAR, scope, Amount.ZERO);
    }

    void enrol(Enrol call, CallContext context) throws ContractRevert {
        requireRegistrar(context, call.scope());
        Optional<Hash> known = personOf(context, call.scope(), call.account());
        if (known.isEmpty()) {
            rows.put(
                    context,
                    new Enrolment(call.scope(), call.account()),
                    new EnrolledAs(call.person(), context.sender(), context.timestamp()));
            context.emit(new Enrolled(call.scope(), call.account(), call.person()));
        } else if (!known.get().equals(call.person())) {
            throw new ContractRevert(new AlreadyEnrolled(call.account()));
        }
    }

    Optional<Hash> personOf(StateReader state, String scope, AccountId account) {
        return rows.get(state, new Enrolment(scope, account)).map(EnrolledAs::person);
    }

    Hash requirePerson(StateReader state, String scope, AccountId account) throws ContractRevert {
        return personOf(state, scope, account).orElseThrow(() -> new ContractRevert(new NotEnrolled(scope, account)));
    }
}
