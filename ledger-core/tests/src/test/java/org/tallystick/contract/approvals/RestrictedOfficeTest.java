package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.SCOPE;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import org.example.approvals.Till;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class RestrictedOfficeTest {
    private static final Step PAY = step(new Till.Pay(3));

    @Test
    void onlyAClerkOfItsScopeSubmitsItsOrders() throws ContractRevert {
        StaffedOffice office = new StaffedOffice();
        Hash earlier = office.prepare(office.anna, PAY);
        office.harness.grant(OFFICE.account(), ApprovalsContract.RESTRICTED, SCOPE);
        office.harness.grant(office.relay, ApprovalsContract.CLERK, "elsewhere");
        MissingRole noClerk = new MissingRole(office.relay, ApprovalsContract.CLERK, SCOPE, Amount.ZERO);

        assertThat(reasonOf(() -> office.prepare(office.anna, PAY))).isEqualTo(noClerk);
        assertThat(reasonOf(() -> office.approve(office.bram, earlier))).isEqualTo(noClerk);
        office.reject(office.bram, earlier);

        office.harness.grant(office.relay, ApprovalsContract.CLERK, SCOPE);
        office.run(office.approved(PAY).get(0));
        assertThat(office.total()).isEqualTo(3);
    }

    @Test
    void theHarnessOrdersAsItsClerk() throws ContractRevert {
        StaffedOffice office = new StaffedOffice();
        office.harness.grant(OFFICE.account(), ApprovalsContract.RESTRICTED, SCOPE);

        assertThat(office.harness.order(OFFICE, new Till.Pay(3))).isEqualTo(3);
    }
}
