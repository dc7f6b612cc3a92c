package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyErased;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.MayNotRead;
import org.tallystick.contract.attachments.AttachmentRecords.OutOfBounds;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetHold;
import org.tallystick.contract.attachments.AttachmentRecords.UnderLegalHold;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Who may read an attachment, and what a legal hold changes. */
class ReadersAndHoldsTest extends AttachmentRegisterFixture {
    private static final int MAX_GRANTS = 32;
    private static final int MAX_HOLDS = 8;

    private AllowReading allow(String role, String purpose, Duration time) {
        return new AllowReading(
                NOTES, new ReadGrant(role, purpose, harness.now().plus(time)));
    }

    private Registration read(Hash commitment, AccountId reader, String purpose) throws ContractRevert {
        return harness.query(new RequireReader(commitment, reader, purpose, harness.now()));
    }

    @Test
    void theSubjectReadsForAnyPurposeUntilTheAttachmentIsErased() throws ContractRevert {
        Hash note = register(NOTES);
        assertThat(read(note, parent, "curiosity").commitment()).isEqualTo(note);

        long order = erase(note);

        assertReverts(new AlreadyErased(order), () -> read(note, parent, "curiosity"));
    }

    @Test
    void theGrantsOfAnAddressedAttachmentAlsoCountAtItsAddresseeAndNowhereElse() throws ContractRevert {
        DataClass ofNeighbour = new DataClass("neighbour", "notes");
        setClass(ofNeighbour, 0);
        setClass(new DataClass("archive", "notes"), 0);
        decide(allow("clerk", "audit", TERM), role("clerk", court, "neighbour"), role("clerk", officer, "archive"));
        AccountId addressee = AttachmentsContract.addressee("neighbour");
        DepositTerms terms = new DepositTerms(KIND, NOTES, addressee, parent, Optional.empty(), harness.now());
        Hash addressed = register(deposit(terms, "town", "neighbour"));
        Hash other = register(NOTES);

        assertThat(read(addressed, court, "audit").commitment()).isEqualTo(addressed);
        assertReverts(new MayNotRead("marketing"), () -> read(addressed, court, "marketing"));
        assertReverts(new MayNotRead("audit"), () -> read(other, court, "audit"));
        assertReverts(new MayNotRead("audit"), () -> read(addressed, officer, "audit"));

        decide(new AccessContract.Revoke(new AccessContract.Holder("clerk", court, "neighbour")));
        assertReverts(new MayNotRead("audit"), () -> read(addressed, court, "audit"));
    }

    @Test
    void aGrantCoversOneRoleAndOnePurposeForATime() throws ContractRevert {
        Hash note = register(NOTES);
        assertReverts(new MayNotRead("audit"), () -> read(note, officer, "audit"));
        assertReverts(MissingRole.class, court, allow(AttachmentsContract.LEGAL_HOLD, "audit", TERM));

        harness.call(officer, allow(AttachmentsContract.CONTROLLER, "audit", Duration.ofDays(1)));

        assertThat(read(note, officer, "audit").commitment()).isEqualTo(note);
        assertReverts(new MayNotRead("marketing"), () -> read(note, officer, "marketing"));
        assertReverts(new MayNotRead("audit"), () -> read(note, court, "audit"));
        harness.advance(Duration.ofDays(1));
        assertReverts(new MayNotRead("audit"), () -> read(note, officer, "audit"));
    }

    @Test
    void aGrantWithATimeInThePastEndsOnlyTheOneOfItsRoleAndPurpose() throws ContractRevert {
        decide(allow("clerk", "audit", TERM), allow("clerk", "appeal", TERM), allow("judge", "audit", TERM));

        harness.call(officer, allow("clerk", "audit", Duration.ofSeconds(-1)));

        assertThat(harness.query(new RulesOf(NOTES)).grants())
                .extracting(grant -> grant.role() + " for " + grant.purpose())
                .containsExactly("clerk for appeal", "judge for audit");
    }

    @Test
    void aClassHasALimitedNumberOfGrants() throws ContractRevert {
        decide(IntStream.range(0, MAX_GRANTS)
                .mapToObj(number -> allow("role-" + number, "audit", TERM))
                .toArray(Call<?>[]::new));

        assertReverts(new OutOfBounds(MAX_GRANTS), officer, allow("another", "audit", TERM));
    }

    @Test
    void aHoldKeepsAnAttachmentReadableAndUnerasedBeyondItsTerm() throws ContractRevert {
        Hash note = register(NOTES);
        assertReverts(MissingRole.class, officer, new SetHold(note, "case 1", true));
        harness.call(court, new SetHold(note, "case 1", true));
        harness.advance(TERM);

        harness.call(parent, new Expire("town"));
        assertThat(read(note, parent, "access").holds()).containsExactly("case 1");
        assertReverts(new UnderLegalHold(note, "case 1"), () -> erase(note));

        harness.call(court, new SetHold(note, "case 1", false));
        assertReverts(new MayNotRead("access"), () -> read(note, parent, "access"));
        harness.call(parent, new Expire("town"));
        assertThat(isErased(note)).isTrue();
    }

    @Test
    void anAttachmentHasALimitedNumberOfHoldsAndEachCaseCountsOnce() throws ContractRevert {
        Hash note = register(NOTES);
        for (int number = 0; number < MAX_HOLDS; number++) {
            harness.call(court, new SetHold(note, "case " + number, true));
        }

        harness.call(court, new SetHold(note, "case 0", true));

        assertThat(entry(note).holds()).hasSize(MAX_HOLDS).doesNotHaveDuplicates();
        assertReverts(new OutOfBounds(MAX_HOLDS), court, new SetHold(note, "another case", true));
    }

    private Office officeWith(String role) {
        Office office = new Office("lawyer", "town");
        harness.grant(harness.admit(office.account(), "town"), role, "town");
        return office;
    }

    @Test
    void anOldOrderLiftsNoLaterHold() throws ContractRevert {
        Hash note = register(NOTES);
        Office lawyers = officeWith(AttachmentsContract.LEGAL_HOLD);
        Run waiting = harness.approve(lawyers, new SetHold(note, "case 1", false));
        harness.call(court, new SetHold(note, "case 1", true));

        assertOvertaken(parent, waiting);

        harness.order(lawyers, new SetHold(note, "case 1", false));
        assertThat(entry(note).holds()).isEmpty();
    }

    @Test
    void anOldOrderCutsNoTermThatWasExtendedSince() throws ContractRevert {
        Hash note = register(NOTES);
        Instant until = entry(note).until();
        Run waiting = harness.approve(officeWith(AttachmentsContract.CONTROLLER), new KeepUntil(note, until));
        harness.call(officer, new KeepUntil(note, until.plus(TERM)));

        assertOvertaken(parent, waiting);
    }

    @Test
    void anOldOrderBringsBackNeitherAReaderNorACustodian() throws ContractRevert {
        Office controllers = officeWith(AttachmentsContract.CONTROLLER);
        AllowReading reading = allow("clerk", "audit", TERM);
        harness.call(officer, reading);
        Run allowing = harness.approve(controllers, reading);
        Run naming = harness.approve(controllers, new SetClass(NOTES, 9, 0, List.of(key("town"), key("archive"))));
        harness.call(officer, allow("clerk", "audit", Duration.ZERO));
        harness.call(officer, new SetClass(NOTES, 9, 0, List.of(key("town"), key("neighbour"))));

        assertOvertaken(parent, allowing);
        assertOvertaken(parent, naming);
    }

    @Test
    void whileApprovalsAreStoppedOnlyAnAccountThatIsNoOfficeCancels() throws ContractRevert {
        ApprovalsContract.Office office = new ApprovalsContract.Office("privacy", "town");
        decide(
                new MembersContract.AdmitAccount("town", office.account()),
                role(AttachmentsContract.CONTROLLER, office.account(), "town"));
        long order = erase(register(BILLS));
        long other = erase(register(BILLS));
        ApprovalsContract.Run cancellation = harness.approve(office, new AttachmentRecords.CancelErasure(order));
        decide(new AccessContract.Stop(
                new AccessContract.Veto("approvals", ""),
                new AccessContract.Halt("", "leak", harness.now().plus(PERIOD))));

        assertReverts(AccessContract.Stopped.class, officer, cancellation);
        harness.call(court, new AttachmentRecords.CancelErasure(order));
        decide(new AttachmentRecords.CancelErasure(other));
    }
}
