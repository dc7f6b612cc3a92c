package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.example.approvals.Till;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.approvals.ApprovalsContract.NeedsApproval;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractBench;

/** What an office can do in other contracts, through {@link ContractBench#order}. */
class OfficeOnBenchTest {
    private static final Office OFFICE = new Office("officer", "delft");

    private final ContractBench bench = new ContractBench(new Till());

    @Test
    void aRoleAloneDoesNotPassForAnApproval() throws ContractRevert {
        AccountId payer = bench.grant(bench.account("payer"), "payer", "delft");
        bench.grant(GovernanceContract.ACCOUNT, "payer", "delft");
        bench.grant(OFFICE.account(), "payer", "delft");

        assertThat(reasonOf(() -> bench.call(payer, new Till.Pay(1)))).isEqualTo(new NeedsApproval());
        assertThat(reasonOf(() -> bench.callAll(payer, new Till.Pay(1)))).isEqualTo(new NeedsApproval());
        assertThat(reasonOf(() -> bench.order(new Office("other", "delft"), new Till.Pay(1))))
                .isInstanceOf(MissingRole.class);
        bench.decide(new Till.Pay(2));
        assertThat(bench.events()).contains(new Till.Paid(2, GovernanceContract.ACCOUNT, Optional.empty()));
        assertThat(bench.order(OFFICE, new Till.Pay(4))).isEqualTo(6);
    }

    @Test
    void anOfficeAdmitsAnAccountAsGatekeeper() throws ContractRevert {
        AccountId shop = bench.account("shop");
        bench.grant(bench.admit(OFFICE.account(), "delft"), MembersContract.GATEKEEPER, "delft");

        bench.order(OFFICE, new MembersContract.AdmitAccount("delft", shop));

        assertThat(bench.query(new MembersContract.OrganisationOf(shop))).contains("delft");
    }

    @Test
    void anOfficeThatRemovesItselfMakesNoFurtherCall() {
        bench.grant(bench.admit(OFFICE.account(), "delft"), MembersContract.GATEKEEPER, "delft");
        Call<?> leave = new MembersContract.RemoveAccount("delft", OFFICE.account());

        assertThat(reasonOf(() -> bench.orderAll(OFFICE, leave, new Till.Noise(1, Bytes.EMPTY))))
                .isEqualTo(new BatchContract.SenderRemoved());
    }

    @Test
    void anOfficeKeepsAndErasesAsController() throws ContractRevert {
        AccountId clerk = bench.admit(bench.account("clerk"), "delft");
        bench.grant(bench.admit(OFFICE.account(), "delft"), AttachmentsContract.CONTROLLER, "delft");
        Attachment<Till.Note> note = Attachment.of(new Till.Note("a family")).about(clerk);
        bench.call(clerk, new Till.File(note));
        AttachmentRecords.Erase erase = new AttachmentRecords.Erase(List.of(note.commitment()));
        assertThat(reasonOf(() -> bench.call(clerk, erase))).isInstanceOf(MissingRole.class);

        bench.order(
                OFFICE,
                new AttachmentRecords.KeepUntil(note.commitment(), bench.now().plus(Duration.ofDays(9))));
        bench.read(note.commitment(), clerk, "");
        bench.order(OFFICE, erase);

        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> bench.read(note.commitment(), clerk, ""));
    }
}
