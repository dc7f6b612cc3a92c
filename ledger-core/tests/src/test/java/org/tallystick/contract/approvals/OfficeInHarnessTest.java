package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.example.approvals.Till;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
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
import org.tallystick.testkit.ContractTestHarness;

/** What an office can do in other contracts, through {@link ContractTestHarness#order}. */
class OfficeInHarnessTest {
    private static final Office OFFICE = new Office("officer", "delft");

    private final ContractTestHarness harness = new ContractTestHarness(new Till());

    @Test
    void aRoleAloneDoesNotPassForAnApproval() throws ContractRevert {
        AccountId payer = harness.grant(harness.account("payer"), "payer", "delft");
        harness.grant(GovernanceContract.ACCOUNT, "payer", "delft");
        harness.grant(OFFICE.account(), "payer", "delft");

        assertThat(reasonOf(() -> harness.call(payer, new Till.Pay(1)))).isEqualTo(new NeedsApproval());
        assertThat(reasonOf(() -> harness.call(payer, CallBatch.of(new Till.Pay(1)))))
                .isEqualTo(new NeedsApproval());
        assertThat(reasonOf(() -> harness.order(new Office("other", "delft"), new Till.Pay(1))))
                .isInstanceOf(MissingRole.class);
        harness.decide(new Till.Pay(2));
        assertThat(harness.events()).contains(new Till.Paid(2, GovernanceContract.ACCOUNT, Optional.empty()));
        assertThat(harness.order(OFFICE, new Till.Pay(4))).isEqualTo(6);
    }

    @Test
    void anOfficeAdmitsAnAccountAsGatekeeper() throws ContractRevert {
        AccountId shop = harness.account("shop");
        harness.grant(harness.admit(OFFICE.account(), "delft"), MembersContract.GATEKEEPER, "delft");

        harness.order(OFFICE, new MembersContract.AdmitAccount("delft", shop));

        assertThat(harness.query(new MembersContract.OrganisationOf(shop))).contains("delft");
    }

    @Test
    void anOfficeThatRemovesItselfMakesNoFurtherCall() {
        harness.grant(harness.admit(OFFICE.account(), "delft"), MembersContract.GATEKEEPER, "delft");
        Call<?> leave = new MembersContract.RemoveAccount("delft", OFFICE.account());

        assertThat(reasonOf(() -> harness.orderAll(OFFICE, leave, new Till.Noise(1, Bytes.EMPTY))))
                .isEqualTo(new BatchContract.SenderRemoved());
    }

    @Test
    void anOfficeKeepsAndErasesAsController() throws ContractRevert {
        AccountId clerk = harness.admit(harness.account("clerk"), "delft");
        harness.grant(harness.admit(OFFICE.account(), "delft"), AttachmentsContract.CONTROLLER, "delft");
        Attachment<Till.Note> note = Attachment.of(new Till.Note("a family")).about(clerk);
        harness.call(clerk, new Till.File(note));
        AttachmentRecords.Erase erase = new AttachmentRecords.Erase(List.of(note.commitment()));
        assertThat(reasonOf(() -> harness.call(clerk, erase))).isInstanceOf(MissingRole.class);

        harness.order(
                OFFICE,
                new AttachmentRecords.KeepUntil(note.commitment(), harness.now().plus(Duration.ofDays(9))));
        harness.read(note.commitment(), clerk, "");
        harness.order(OFFICE, erase);

        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.read(note.commitment(), clerk, ""));
    }
}
