package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractBench;

class OfficeOnBenchTest {
    private static final Office OFFICE = new Office("officer", "delft");

    @Test
    void anOfficeAdmitsAnAccountAsGatekeeper() throws ContractRevert {
        ContractBench bench = new ContractBench();
        AccountId shop = bench.account("shop");
        bench.admit(OFFICE.account(), "delft");
        MembersContract.AdmitAccount admit = new MembersContract.AdmitAccount("delft", shop);

        ContractRevert revert = catchThrowableOfType(ContractRevert.class, () -> bench.order(OFFICE, admit));
        assertThat(revert.reason()).containsInstanceOf(AccessContract.MissingRole.class);

        bench.grant(OFFICE.account(), MembersContract.GATEKEEPER, "delft");
        bench.order(OFFICE, admit);
        assertThat(bench.query(new MembersContract.OrganisationOf(shop))).contains("delft");
    }
}
