package org.tallystick.contract.attachments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyOrdered;
import org.tallystick.contract.attachments.AttachmentRecords.CancelErasure;
import org.tallystick.contract.attachments.AttachmentRecords.CancellationPeriodShortened;
import org.tallystick.contract.attachments.AttachmentRecords.CannotCancel;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassTermShortened;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.contract.attachments.AttachmentRecords.LossDeclared;
import org.tallystick.contract.attachments.AttachmentRecords.MixedClasses;
import org.tallystick.contract.attachments.AttachmentRecords.NoCustody;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetHold;
import org.tallystick.contract.attachments.AttachmentRecords.StoreLost;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentRecords.TooSoon;
import org.tallystick.contract.attachments.AttachmentRecords.WrongWord;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Custodians, erasure orders and their receipts. */
class AttachmentsContractTest extends AttachmentRegisterFixture {
    @Test
    void aRemovedNodeIsNotACustodianAgainWhenAnotherOrganisationAdmitsItsKey() throws ContractRevert {
        NodeId stolen = node("neighbour");
        decide(new MembersContract.RemoveNode("neighbour", stolen));
        decide(new MembersContract.AdmitNode("archive", stolen));

        assertThatThrownBy(() -> register(BILLS)).hasMessageContaining("NoCustody");
    }

    private ErasureReceipt receipt(long order) throws ContractRevert {
        return harness.query(new ReceiptOf(order)).orElseThrow();
    }

    private void confirmAll(String... names) throws ContractRevert {
        for (String name : names) {
            harness.call(account(name), confirmationOfAll());
        }
    }

    /** The same ledger, set back to before its first attachment. */
    private static AttachmentRegisterFixture otherHistory() throws ContractRevert {
        AttachmentRegisterFixture other = new AttachmentRegisterFixture() {};
        other.setUpTheTown();
        return other;
    }

    @Test
    void aConfirmationFromALostHistoryCountsForNoOrderOfTheSameTurn() throws ContractRevert {
        AttachmentRegisterFixture lost = otherHistory();
        List<Hash> files = List.of(register(NOTES), register(NOTES), register(NOTES));
        assertThat(List.of(lost.register(NOTES), lost.register(NOTES), lost.register(NOTES)))
                .isEqualTo(files);

        lost.erase(files.get(0));
        long neverErased = erase(files.get(1));
        Confirm ofAnotherOrder = lost.confirmationOfAll();
        lost.erase(files.get(2));
        erase(files.get(2));
        Confirm ofTheSameOrderAfterAnother = lost.confirmationOfAll();

        assertReverts(WrongWord.class, account("town"), ofAnotherOrder);
        assertReverts(WrongWord.class, account("town"), ofTheSameOrderAfterAnother);
        assertThat(receipt(neverErased).missing()).hasSize(2);
    }

    @Test
    void aConfirmationFromALostHistoryDoesNotCountWhenItsOrderIsGivenAgain() throws ContractRevert {
        AttachmentRegisterFixture lost = otherHistory();
        lost.erase(lost.register(NOTES));
        Hash putBack = register(NOTES);
        harness.advance(Duration.ofMinutes(1));
        erase(putBack);

        assertReverts(WrongWord.class, account("town"), lost.confirmationOfAll());
    }

    @Test
    void aNamedNodeIsNotACustodianUntilItConsents() throws ContractRevert {
        checkIn("archive", "archive");
        assertThat(harness.query(new RulesOf(NOTES)).invited())
                .extracting(Custodian::organisation)
                .containsExactly("archive");
        assertReverts(NoCustody.class, () -> register(NOTES, "town", "archive"));
        assertThat(receipt(erase(register(NOTES))).missing())
                .extracting(Custodian::organisation)
                .containsExactly("town", "neighbour");
        checkIn("archive", "*");
        assertThat(receipt(erase(register(NOTES, "town", "archive"))).missing()).hasSize(3);
        assertReverts(WrongWord.class, officer, new CheckIn(StoreMark.NONE, false, List.of("town")));
    }

    @Test
    void aNodeThatWithdrawsTakesNothingNewAndIsStillAskedForWhatItHad() throws ContractRevert {
        Hash before = register(NOTES);
        checkIn("neighbour");
        assertReverts(NoCustody.class, () -> register(NOTES));
        assertReverts(NoCustody.class, () -> register(NOTES, "town"));
        checkIn("archive", "town");
        harness.advance(Duration.ofHours(2));
        Hash after = register(NOTES, "town", "archive");
        assertThat(receipt(erase(before)).missing()).hasSize(3);
        assertThat(receipt(erase(after)).missing())
                .extracting(Custodian::organisation)
                .containsExactly("town", "archive");
    }

    @Test
    void nodesThatNeverConsentedDoNotFillAClassForGood() throws ContractRevert {
        Hash held = register(NOTES);
        for (int i = 3; i < CustodianRegistry.MAX_CUSTODIANS; i++) {
            NodeId idle = node("idle" + i);
            decide(new MembersContract.AdmitNode("town", idle));
            harness.call(officer, new SetClass(NOTES, 365, 0, List.of(key("town"), idle.key())));
            decide(new MembersContract.RemoveNode("town", idle));
        }

        decide(
                new MembersContract.AdmitNode("town", node("successor")),
                new SetClass(NOTES, 365, 0, List.of(key("successor"), key("archive"))));

        assertThat(harness.query(new RulesOf(NOTES)).invited()).hasSize(2);
        assertThat(receipt(erase(held)).missing())
                .extracting(Custodian::organisation)
                .containsExactlyInAnyOrder("town", "neighbour");
    }

    @Test
    void theCustodyOfARemovedNodeDoesNotCount() throws ContractRevert {
        decide(new MembersContract.RemoveNode("neighbour", node("neighbour")));
        assertReverts(NoCustody.class, () -> register(NOTES));
    }

    @Test
    void anotherOrAnOlderStoreNeedsADeclarationWhichReceiptsShow() throws ContractRevert {
        long signedBefore = erase(register(NOTES));
        confirmAll("town", "neighbour");
        Hash held = register(NOTES);
        for (StoreMark wrong : List.of(StoreMark.NONE, mark("neighbour", 4), mark("other", 9))) {
            assertReverts(StoreLost.class, account("neighbour"), new CheckIn(wrong, false, List.of("town")));
        }
        CheckIn declaration = new CheckIn(mark("other", 1), true, List.of("town"));
        harness.call(account("neighbour"), declaration);
        assertThat(harness.events()).containsExactly(new LossDeclared(account("neighbour")));
        harness.advance(Duration.ofHours(2));
        Hash later = register(NOTES);
        harness.call(account("neighbour"), declaration);
        long ofHeld = erase(held);
        long ofLater = erase(later);
        confirmAll("town", "neighbour");
        assertThat(receipt(ofHeld).withLoss())
                .extracting(Custodian::organisation)
                .containsExactly("neighbour");
        assertThat(receipt(ofHeld).isComplete()).isFalse();
        assertThat(receipt(signedBefore).isComplete()).isTrue();
        assertThat(receipt(ofLater).isComplete()).isTrue();
    }

    @Test
    void aPendingOrderErasesNothingDelaysNoOtherAndIsCoveredByNoEarlierWord() throws ContractRevert {
        Hash bill = register(BILLS);
        long pending = erase(bill);
        assertReverts(AlreadyOrdered.class, () -> erase(bill));
        long atOnce = erase(register(NOTES));
        confirmAll("town", "neighbour");
        assertReverts(WrongWord.class, account("town"), new Confirm(2, Hash.ZERO));
        assertThat(receipt(atOnce).isComplete()).isTrue();
        harness.advance(PERIOD.minusMinutes(1));
        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isFalse();
        assertThat(receipt(pending).missing()).hasSize(2);

        checkIn("archive", "town");
        harness.advance(Duration.ofMinutes(1));
        assertReverts(CannotCancel.class, officer, new CancelErasure(pending));
        assertThat(harness.query(new DueFor(account("town"), harness.now()))).containsExactly("town");
        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
        assertThat(harness.query(new OrderInTurn(2)).orElseThrow().number()).isEqualTo(pending);
        assertThat(receipt(pending).missing())
                .as("with the custodian added meanwhile")
                .hasSize(3);
        confirmAll("town", "neighbour", "archive");
        assertThat(receipt(pending).isComplete()).isTrue();
    }

    @Test
    void aControllerTheCourtOrAHoldCallsAnOrderOffAndNoOtherAccount() throws ContractRevert {
        Hash bill = register(BILLS);
        long first = erase(bill);
        assertThatThrownBy(() -> harness.call(parent, new CancelErasure(first))).isInstanceOf(ContractRevert.class);
        harness.call(officer, new CancelErasure(first));
        assertReverts(CannotCancel.class, officer, new CancelErasure(first));
        harness.call(court, new CancelErasure(erase(bill)));
        decide(new Erase(List.of(bill)));
        long ofGovernors = first + 2;
        assertReverts(CannotCancel.class, officer, new CancelErasure(ofGovernors));
        harness.call(court, new SetHold(bill, "case 1", true));
        harness.advance(PERIOD);
        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isFalse();
        for (long order = first; order <= ofGovernors; order++) {
            assertThat(receipt(order).order().status()).isEqualTo(OrderStatus.CALLED_OFF);
            assertThat(receipt(order).isComplete()).isFalse();
        }
    }

    @Test
    void noOrderOfAControllerKeepsTheGovernorsFromErasing() throws ContractRevert {
        Hash bill = register(BILLS);
        Hash erasedMeanwhile = register(BILLS);
        erase(erasedMeanwhile);
        harness.advance(PERIOD);
        harness.call(parent, new Expire("town"));
        long ofController = erase(bill);
        decide(new Erase(List.of(bill, erasedMeanwhile)));
        harness.call(officer, new CancelErasure(ofController));
        assertThat(harness.query(new EntryOf(bill)).orElseThrow().pendingOrders())
                .containsExactly(ofController + 1);
        harness.advance(PERIOD);
        harness.call(parent, new Expire("town"));
        assertThat(harness.query(new EntryOf(bill)).orElseThrow().erasure()).contains(ofController + 1);
    }

    @Test
    void theGovernorsOrderDoesNotQueueBehindThoseOfAController() throws ContractRevert {
        Hash decoy = register(BILLS);
        Hash bill = register(BILLS);
        erase(decoy);
        decide(new Erase(List.of(bill)));
        harness.advance(PERIOD);

        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
        harness.call(parent, new Expire("town"));
        assertThat(isErased(decoy)).isTrue();
    }

    @Test
    void anOrderOfTheGovernorsThatStillWaitsDelaysNoneThatIsDue() throws ContractRevert {
        Hash due = register(BILLS);
        Hash waiting = register(BILLS);
        erase(due);
        harness.advance(PERIOD);
        decide(new Erase(List.of(waiting)));

        harness.call(parent, new Expire("town"));
        assertThat(isErased(due)).isTrue();
        assertThat(isErased(waiting)).isFalse();
    }

    @Test
    void aHoldCancelsTheOrdersOfBothTheControllerAndTheGovernors() throws ContractRevert {
        Hash bill = register(BILLS);
        long ofController = erase(bill);
        decide(new Erase(List.of(bill)));
        harness.call(court, new SetHold(bill, "case 1", true));
        assertThat(receipt(ofController).order().status()).isEqualTo(OrderStatus.CALLED_OFF);
        assertThat(receipt(ofController + 1).order().status()).isEqualTo(OrderStatus.CALLED_OFF);
    }

    private long revisionsOf(String node) throws ContractRevert {
        return harness.query(new CustodianTasksOf(account(node))).revisions();
    }

    @Test
    void aNodeRereadsTheRegisterOnlyForAClassThatItHasGainedWithItsConsent() throws ContractRevert {
        long ofNeighbour = revisionsOf("neighbour");
        long ofArchive = revisionsOf("archive");
        setClass(NOTES, 1);
        setClass(new DataClass("town", "new"), 0);
        checkIn("town", "town", "archive");
        harness.call(officer, new SetClass(NOTES, 365, 1, List.of(key("town"), key("archive"))));
        assertThat(revisionsOf("neighbour")).isEqualTo(ofNeighbour);
        harness.call(officer, new SetClass(NOTES, 365, 1, List.of(key("town"), key("neighbour"))));
        setClass(NOTES, 1);
        assertThat(revisionsOf("neighbour")).isEqualTo(ofNeighbour + 1);
        assertThat(revisionsOf("archive")).isEqualTo(ofArchive);
        checkIn("archive", "town");
        assertThat(revisionsOf("archive")).isEqualTo(ofArchive + 1);
    }

    @Test
    void oneKeyCannotGetRoundThePeriod() throws ContractRevert {
        Hash bill = register(BILLS);
        Hash note = register(NOTES);
        assertReverts(MixedClasses.class, () -> erase(note, bill));
        assertReverts(TooSoon.class, officer, new KeepUntil(bill, harness.now()));
        setClass(BILLS, 1);
        assertThat(harness.events()).contains(new CancellationPeriodShortened(BILLS, 1));
        setClass(BILLS, 0);
        assertReverts(TooSoon.class, officer, new KeepUntil(bill, harness.now().plusSeconds(7_200)));
        assertThat(receipt(erase(bill)).order().dueAt()).isAfter(harness.now().plus(PERIOD.minusMinutes(1)));
        harness.advance(PERIOD);
        assertThat(receipt(erase(register(BILLS))).order().status()).isEqualTo(OrderStatus.ACTIVE);
    }

    private Optional<Instant> lastShortening(String organisation) {
        Map<Bytes, Bytes> state = harness.state(AttachmentsContract.ID);
        return ActionTracker.lastShortening(key -> Optional.ofNullable(state.get(key)), organisation);
    }

    @Test
    void aShorteningIsNotedForThoseWhoWatchThePeriod() throws ContractRevert {
        Hash bill = register(BILLS);
        harness.call(officer, new KeepUntil(bill, harness.now().plus(TERM.plusDays(1))));
        harness.call(officer, new KeepUntil(register(NOTES), harness.now()));
        assertThat(lastShortening("town")).isEmpty();

        List<PublicKey> custodians = List.of(key("town"), key("neighbour"));
        List<Call<?>> shortenings = List.of(
                new KeepUntil(bill, harness.now().plus(PERIOD.plusDays(1))),
                new SetClass(BILLS, 1, (int) PERIOD.toHours(), custodians),
                new SetClass(BILLS, 1, 0, custodians));
        for (Call<?> shortening : shortenings) {
            harness.advance(Duration.ofHours(1));
            Instant before = harness.now();
            harness.call(officer, shortening);
            assertThat(lastShortening("town").orElseThrow()).isAfterOrEqualTo(before);
        }
        assertThat(lastShortening("archive")).isEmpty();
    }

    @Test
    void aTermShorterThanThePeriodErasesNothingWithinIt() throws ContractRevert {
        harness.call(officer, new SetClass(BILLS, 1, 48, List.of(key("town"), key("neighbour"))));
        assertThat(harness.events()).containsExactly(new ClassTermShortened(BILLS, 1));
        Hash bill = register(BILLS);
        harness.advance(PERIOD.minusMinutes(1));
        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isFalse();
        harness.advance(Duration.ofMinutes(1));
        harness.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
    }

    @Test
    void termsExpireByOrganisationAndOnlyItsCustodiansAreAsked() throws ContractRevert {
        DataClass files = new DataClass("archive", NOTES.name());
        setClass(files, 0);
        checkIn("archive", "archive");
        checkIn("neighbour", "*");
        Hash earlier = register(files, "archive", "neighbour");
        Hash note = register(NOTES);
        harness.advance(Duration.ofDays(366));
        assertThat(harness.query(new DueFor(account("town"), harness.now()))).containsExactly("town");
        assertThat(harness.query(new DueFor(account("neighbour"), harness.now())))
                .containsExactlyInAnyOrder("town", "archive");
        harness.call(parent, new Expire("town"));
        assertThat(isErased(note)).isTrue();
        assertThat(isErased(earlier)).isFalse();
    }
}
