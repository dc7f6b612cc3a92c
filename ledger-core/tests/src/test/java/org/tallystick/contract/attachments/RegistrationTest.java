package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Deposit.DepositTerms;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyErased;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.CannotReplace;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesAbout;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrdered;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.LogRoot;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.NoCustody;
import org.tallystick.contract.attachments.AttachmentRecords.OutOfBounds;
import org.tallystick.contract.attachments.AttachmentRecords.Register;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.TermShortened;
import org.tallystick.contract.attachments.AttachmentRecords.UnknownAttachment;
import org.tallystick.contract.attachments.AttachmentRecords.UnknownClass;
import org.tallystick.contract.attachments.AttachmentRecords.WrongDeposit;
import org.tallystick.contract.attachments.AttachmentRecords.WrongWord;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawDeposits;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawalsAfter;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/** How classes are set, and how attachments enter the register and are rectified. */
class RegistrationTest extends AttachmentRegisterFixture {
    private Deposit heldDeposit(DepositTerms terms) {
        return deposit(terms, "town", "neighbour");
    }

    private Hash rectify(Hash old, String kind, DataClass dataClass, AccountId subject, AccountId depositor)
            throws ContractRevert {
        return register(
                heldDeposit(new DepositTerms(kind, dataClass, subject, depositor, Optional.of(old), harness.now())));
    }

    @Test
    void aClassNeedsAControllerAndTwoMemberNodesOfWhichOneIsItsOwn() {
        assertReverts(MissingRole.class, parent, new SetClass(NOTES, 1, 0, List.of(key("town"), key("archive"))));
        for (List<String> nodes :
                List.of(List.of("town", "town"), List.of("neighbour", "archive"), List.of("town", "stranger"))) {
            List<PublicKey> keys =
                    nodes.stream().map(GovernedHarnessFixture::key).toList();
            assertReverts(new NoCustody(), officer, new SetClass(NOTES, 1, 0, keys));
        }
    }

    @Test
    void onlyACallThatAContractAcceptsRegistersADeposit() throws ContractRevert {
        Instant end = harness.now().plus(AttachmentsContract.DEPOSIT_TTL);
        AccountId governors = GovernanceContract.ACCOUNT;
        Deposit own = heldDeposit(new DepositTerms(KIND, NOTES, parent, parent, Optional.empty(), end));
        Deposit ofGovernors = heldDeposit(new DepositTerms(KIND, NOTES, parent, governors, Optional.empty(), end));
        Deposit other = heldDeposit(new DepositTerms(KIND, NOTES, officer, parent, Optional.empty(), end));
        Register direct = new Register(own, KIND, NOTES.name());

        assertCode("only-for-the-ledger", () -> harness.call(parent, direct));
        assertCode(
                "only-for-the-ledger",
                () -> harness.call(parent, CallBatch.of(Desks.naming(other, KIND, NOTES.name()), direct)));
        assertCode("only-for-the-ledger", () -> decide(new Register(ofGovernors, KIND, NOTES.name())));
        assertCode("refused", () -> harness.call(parent, Desks.refused(own)));
        assertThat(harness.query(new AttachmentRecords.EntriesFrom(0))).isEmpty();

        harness.call(
                parent, CallBatch.of(Desks.naming(own, KIND, NOTES.name()), Desks.naming(other, KIND, NOTES.name())));
        decide(Desks.naming(ofGovernors, KIND, NOTES.name()));
        assertThat(harness.query(new AttachmentRecords.EntriesFrom(0))).hasSize(3);
    }

    private static void assertCode(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.code()).isEqualTo(code));
    }

    @Test
    void aDepositCountsOnlyForItsDepositorRecordAndClassAndInTime() {
        Instant end = harness.now().plus(AttachmentsContract.DEPOSIT_TTL);
        Deposit deposit = heldDeposit(new DepositTerms(KIND, NOTES, parent, parent, Optional.empty(), end));

        assertReverts(new WrongDeposit(), officer, Desks.naming(deposit, KIND, NOTES.name()));
        assertReverts(new WrongDeposit(), parent, Desks.naming(deposit, "Letter", NOTES.name()));
        assertReverts(new WrongDeposit(), parent, Desks.naming(deposit, KIND, BILLS.name()));
        harness.advance(AttachmentsContract.DEPOSIT_TTL);
        assertReverts(new WrongDeposit(), () -> register(deposit));

        DataClass unknown = new DataClass("neighbour", NOTES.name());
        assertReverts(new UnknownClass(unknown), () -> register(unknown));
    }

    @Test
    void onlyItsDepositorWithdrawsADepositAndNoCallNamesItAfterwards() throws ContractRevert {
        Deposit named = heldDeposit(terms(BILLS));
        Deposit unnamed = heldDeposit(terms(NOTES));
        register(named);
        assertReverts(new WrongDeposit(), officer, new WithdrawDeposits(List.of(unnamed)));
        assertReverts(new NoCustody(), parent, new WithdrawDeposits(List.of(deposit(terms(NOTES), "town"))));

        harness.call(parent, new WithdrawDeposits(List.of(named, unnamed, unnamed)));

        assertThat(harness.query(new WithdrawalsAfter(0)))
                .extracting(Withdrawal::commitment)
                .containsExactly(unnamed.commitment());
        assertReverts(new WrongDeposit(), () -> register(unnamed));
    }

    @Test
    void aWithdrawalLeavesTheStateOnlyWhenItsDepositHasExpired() throws ContractRevert {
        Deposit first = withdrawNewDeposit();
        harness.advance(AttachmentsContract.DEPOSIT_TTL.dividedBy(2));
        withdrawNewDeposit();
        assertReverts(new WrongDeposit(), () -> register(first));

        harness.advance(AttachmentsContract.DEPOSIT_TTL.multipliedBy(2));
        withdrawNewDeposit();

        assertThat(harness.query(new WithdrawalsAfter(0)))
                .extracting(Withdrawal::number)
                .containsExactly(3L);
        assertReverts(new WrongDeposit(), () -> register(first));
    }

    private Deposit withdrawNewDeposit() throws ContractRevert {
        Instant end = harness.now().plus(AttachmentsContract.DEPOSIT_TTL);
        Deposit deposit = heldDeposit(new DepositTerms(KIND, NOTES, parent, parent, Optional.empty(), end));
        harness.call(parent, new WithdrawDeposits(List.of(deposit)));
        return deposit;
    }

    @Test
    void custodyThatWasSignedForOtherTermsDoesNotCount() {
        Deposit forged =
                new Deposit(terms(NOTES), Hash.ZERO, heldDeposit(terms(BILLS)).custody());

        assertReverts(new NoCustody(), () -> register(forged));
    }

    @Test
    void aRegisteredAttachmentCanBeNamedAgainUntilItIsErased() throws ContractRevert {
        Instant registeredAt = harness.now();
        Deposit deposit = heldDeposit(terms(NOTES));
        Hash note = register(deposit);

        register(deposit);
        assertThat(harness.query(new EntriesFrom(0)))
                .singleElement()
                .returns(registeredAt, Registration::since)
                .returns(registeredAt.plus(TERM), Registration::until);

        long order = erase(note);
        assertReverts(new AlreadyErased(order), () -> register(deposit));
    }

    @Test
    void entriesAreListedByNumberAndBySubject() throws ContractRevert {
        Hash first = register(NOTES);
        Hash aboutOfficer =
                register(heldDeposit(new DepositTerms(KIND, NOTES, officer, parent, Optional.empty(), harness.now())));
        Hash third = register(BILLS);
        List<Hash> aboutParent = Stream.of(first, third).sorted().toList();

        assertThat(harness.query(new EntriesFrom(1)))
                .extracting(Registration::commitment)
                .containsExactly(aboutOfficer, third);
        assertThat(harness.query(new EntriesAbout(parent, Optional.empty())))
                .extracting(Registration::commitment)
                .isEqualTo(aboutParent);
        assertThat(harness.query(new EntriesAbout(parent, Optional.of(aboutParent.get(0)))))
                .extracting(Registration::commitment)
                .containsExactly(aboutParent.get(1));
    }

    @Test
    void aRectificationKeepsRecordClassAndSubjectAndHappensOnce() throws ContractRevert {
        Hash old = register(NOTES);
        assertReverts(new CannotReplace(), () -> rectify(old, "Letter", NOTES, parent, parent));
        assertReverts(new CannotReplace(), () -> rectify(old, KIND, BILLS, parent, parent));
        assertReverts(new CannotReplace(), () -> rectify(old, KIND, NOTES, officer, parent));

        Hash newer = rectify(old, KIND, NOTES, parent, parent);

        assertThat(entry(old).replacedBy()).contains(newer);
        assertReverts(new CannotReplace(), () -> rectify(old, KIND, NOTES, parent, parent));
    }

    @Test
    void onlyAControllerRectifiesWhatAnotherAccountHasDeposited() throws ContractRevert {
        Hash old = register(NOTES);

        assertReverts(MissingRole.class, () -> rectify(old, KIND, NOTES, parent, court));
        Hash newer = rectify(old, KIND, NOTES, parent, officer);

        assertThat(entry(old).replacedBy()).contains(newer);
    }

    @Test
    void aControllerMovesATermAndOnlyAShorterOneIsAnnounced() throws ContractRevert {
        Hash bill = register(BILLS);
        Instant later = entry(bill).until().plus(TERM);
        assertReverts(MissingRole.class, parent, new KeepUntil(bill, later));

        harness.call(officer, new KeepUntil(bill, later));
        assertThat(harness.events()).isEmpty();
        assertThat(entry(bill).until()).isEqualTo(later);

        Instant endOfPeriod = harness.now().plus(PERIOD);
        harness.call(officer, new KeepUntil(bill, endOfPeriod));
        assertThat(harness.events()).containsExactly(new TermShortened(bill, endOfPeriod));
    }

    @Test
    void withoutACancellationPeriodATermCanEndImmediately() throws ContractRevert {
        Hash note = register(NOTES);

        harness.call(officer, new KeepUntil(note, Instant.EPOCH));
        harness.call(parent, new Expire("town"));

        assertThat(harness.events()).containsExactly(new ErasureOrdered(1, ErasureCause.RETENTION, 1));
    }

    @Test
    void anOrderNamesAtLeastOneAttachmentAndOnlyKnownOnes() {
        assertReverts(new OutOfBounds(AttachmentRecords.MAX_BATCH), () -> erase());
        assertReverts(new UnknownAttachment(Hash.ZERO), () -> erase(Hash.ZERO));
    }

    @Test
    void aCustodianAnchorsTheLogOfAPastDayOnce() throws ContractRevert {
        AccountId custodian = account("town");
        long today = AttachmentsContract.dayOf(harness.now());
        LogRoot root = new LogRoot(3, Sha256.hash(Bytes.utf8("three readings")));
        assertReverts(new WrongWord(), officer, new AnchorLog(today - 1, root));
        assertReverts(new WrongWord(), custodian, new AnchorLog(today, root));
        assertReverts(new WrongWord(), custodian, new AnchorLog(-1, root));

        harness.call(custodian, new AnchorLog(today - 1, root));

        assertReverts(new WrongWord(), custodian, new AnchorLog(today - 1, new LogRoot(0, Hash.ZERO)));
        assertThat(harness.query(new LogRootOf(custodian, today - 1))).contains(root);
    }
}
