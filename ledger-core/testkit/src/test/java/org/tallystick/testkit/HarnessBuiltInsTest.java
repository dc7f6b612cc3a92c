package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Event;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyErased;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.MayNotRead;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests roles, organisations, governors and attachments in the test harness. */
class HarnessBuiltInsTest {
    public static final class Desk extends RecordContract {
        @Personal("benefits")
        public record Bill(String child, Blob scan) {}

        public record Claim(Attachment<Bill> bill) implements Call<Hash> {}

        /** Returns the sender's organisation. */
        public record Assess(boolean isComplete) implements Call<String> {}

        public record Assessed() implements Event {}

        public record Incomplete() implements Reason {}

        public Desk() {
            super("desk", 1);
            call(Claim.class, (claim, context) -> claim.bill().commitment());
            call(Assess.class, (assess, context) -> {
                context.requireRole("clerk", "town", Amount.ZERO);
                require(assess.isComplete(), new Incomplete());
                context.emit(new Assessed());
                return context.organisation().orElse("none");
            });
        }
    }

    private final ContractTestHarness harness = new ContractTestHarness(new Desk());
    private final AccountId alice = harness.account("alice");
    private final AccountId bob = harness.account("bob");

    private static Attachment<Desk.Bill> bill() {
        return Attachment.of(new Desk.Bill("Saartje", Blob.of(Bytes.utf8("scan"))));
    }

    private static ContractRevert revertOf(ThrowingCallable call) {
        return catchThrowableOfType(ContractRevert.class, call);
    }

    @Test
    void anAccountGetsARoleAndAnOrganisationInNoTime() throws ContractRevert {
        assertThat(revertOf(() -> harness.call(alice, new Desk.Assess(true))).reason())
                .containsInstanceOf(MissingRole.class);
        Instant before = harness.now();
        harness.grant(harness.admit(alice, "town"), "clerk", "town");

        assertThat(harness.now()).isEqualTo(before);
        assertThat(harness.call(alice, new Desk.Assess(true))).isEqualTo("town");
        assertThat(harness.events()).containsExactly(new Desk.Assessed());
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.call(bob, new Desk.Assess(true)))
                .withMessageContaining("NotAdmitted");
    }

    @Test
    void theMembersContractRunsWithItsGatekeepersAndTheGovernors() throws ContractRevert {
        ContractTestHarness closed = new ContractTestHarness(new MembersContract());
        AccountId gatekeeper = closed.grant(closed.admit(closed.account("keeper"), "town"), "gatekeeper", "town");
        closed.call(gatekeeper, new MembersContract.AdmitAccount("town", bob));
        assertThat(closed.query(new MembersContract.OrganisationOf(bob))).contains("town");

        closed.decide(new MembersContract.RemoveOrganisation("town"));
        assertThat(closed.query(new MembersContract.OrganisationOf(bob))).isEmpty();
        assertThat(revertOf(() -> closed.decide(new MembersContract.RemoveOrganisation("town")))
                        .reason())
                .contains(new MembersContract.UnknownOrganisation("town"));
    }

    @Test
    void severalCallsSucceedOrRevertTogether() throws ContractRevert {
        harness.grant(alice, "clerk", "town");
        assertThat(harness.call(alice, CallBatch.of(new Desk.Claim(bill()), new Desk.Assess(true)))
                        .get(1))
                .isEqualTo("none");

        ContractRevert revert =
                revertOf(() -> harness.call(alice, CallBatch.of(new Desk.Assess(true), new Desk.Assess(false))));
        assertThat(revert.reason()).contains(new Desk.Incomplete());
        assertThat(revert.call()).hasValue(1);
    }

    @Test
    void anAttachmentIsReadByThoseWhoMayUntilItIsErased() throws ContractRevert {
        Hash id = harness.call(alice, new Desk.Claim(bill()));
        assertThat(harness.nextHeight()).isEqualTo(2);
        assertThat(harness.read(id, alice, "").as(Desk.Bill.class).child()).isEqualTo("Saartje");
        assertThat(revertOf(() -> harness.read(id, bob, "audit")).reason()).contains(new MayNotRead("audit"));

        harness.grant(bob, "auditor", ContractTestHarness.ORGANISATION);
        ReadGrant grant = new ReadGrant("auditor", "audit", harness.now().plusSeconds(60));
        harness.decide(new AllowReading(new DataClass(ContractTestHarness.ORGANISATION, "benefits"), grant));
        assertThat(harness.read(id, bob, "audit").disclose("child").isOf(id)).isTrue();

        harness.decide(new Erase(List.of(id)));
        assertThat(revertOf(() -> harness.read(id, alice, "")).reason()).contains(new AlreadyErased(1));
    }

    @Test
    void anyOrganisationCanBeResponsibleBeforeAndAfterTheLedgerIsClosed() throws ContractRevert {
        harness.decide(new SetClass(new DataClass("school", "benefits"), 1, 0, harness.custodians("school")));
        Hash first = harness.call(alice, new Desk.Claim(bill().keptFor("school")));
        harness.admit(alice, "town");
        harness.call(alice, new Desk.Claim(bill().keptFor("school").replacing(first)));
        Hash own = harness.call(alice, new Desk.Claim(bill()));

        harness.advance(Duration.ofDays(2));
        assertThat(revertOf(() -> harness.read(first, alice, "")).reason()).containsInstanceOf(MayNotRead.class);
        assertThat(harness.read(own, alice, "").entry().terms().dataClass().organisation())
                .isEqualTo("town");
    }
}
