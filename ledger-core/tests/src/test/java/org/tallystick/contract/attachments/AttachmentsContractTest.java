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
import org.tallystick.contract.attachments.AttachmentRecords.CallOff;
import org.tallystick.contract.attachments.AttachmentRecords.CallOffShortened;
import org.tallystick.contract.attachments.AttachmentRecords.CannotCallOff;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.ClassTermShortened;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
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
import org.tallystick.internal.contract.Acts;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Holders, erasure orders and their receipts. */
class AttachmentsContractTest extends RegisterBench {
    @Test
    void aRemovedNodeIsNoHolderAgainWhenAnotherOrganisationAdmitsItsKey() throws ContractRevert {
        NodeId stolen = node("neighbour");
        decide(new MembersContract.RemoveNode("neighbour", stolen));
        decide(new MembersContract.AdmitNode("archive", stolen));

        assertThatThrownBy(() -> register(BILLS)).hasMessageContaining("NoCustody");
    }

    private ErasureReceipt receipt(long order) throws ContractRevert {
        return bench.query(new ReceiptOf(order)).orElseThrow();
    }

    private void confirmAll(String... names) throws ContractRevert {
        for (String name : names) {
            bench.call(account(name), confirmationOfAll());
        }
    }

    /** The same ledger, set back to before its first attachment. */
    private static RegisterBench otherHistory() throws ContractRevert {
        RegisterBench other = new RegisterBench() {};
        other.setUpTheTown();
        return other;
    }

    @Test
    void aConfirmationFromALostHistoryCountsForNoOrderOfTheSameTurn() throws ContractRevert {
        RegisterBench lost = otherHistory();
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
        RegisterBench lost = otherHistory();
        lost.erase(lost.register(NOTES));
        Hash putBack = register(NOTES);
        bench.advance(Duration.ofMinutes(1));
        erase(putBack);

        assertReverts(WrongWord.class, account("town"), lost.confirmationOfAll());
    }

    @Test
    void aNamedNodeIsNoHolderUntilItConsents() throws ContractRevert {
        checkIn("archive", "archive");
        assertThat(bench.query(new RulesOf(NOTES)).invited())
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
        bench.advance(Duration.ofHours(2));
        Hash after = register(NOTES, "town", "archive");
        assertThat(receipt(erase(before)).missing()).hasSize(3);
        assertThat(receipt(erase(after)).missing())
                .extracting(Custodian::organisation)
                .containsExactly("town", "archive");
    }

    @Test
    void nodesThatNeverConsentedDoNotFillAClassForGood() throws ContractRevert {
        Hash held = register(NOTES);
        for (int i = 3; i < HolderRoll.MAX_HOLDERS; i++) {
            NodeId idle = node("idle" + i);
            decide(new MembersContract.AdmitNode("town", idle));
            bench.call(officer, new SetClass(NOTES, 365, 0, List.of(key("town"), idle.key())));
            decide(new MembersContract.RemoveNode("town", idle));
        }

        decide(
                new MembersContract.AdmitNode("town", node("successor")),
                new SetClass(NOTES, 365, 0, List.of(key("successor"), key("archive"))));

        assertThat(bench.query(new RulesOf(NOTES)).invited()).hasSize(2);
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
        bench.call(account("neighbour"), declaration);
        assertThat(bench.events()).containsExactly(new LossDeclared(account("neighbour")));
        bench.advance(Duration.ofHours(2));
        Hash later = register(NOTES);
        bench.call(account("neighbour"), declaration);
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
        bench.advance(PERIOD.minusMinutes(1));
        bench.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isFalse();
        assertThat(receipt(pending).missing()).hasSize(2);

        checkIn("archive", "town");
        bench.advance(Duration.ofMinutes(1));
        assertReverts(CannotCallOff.class, officer, new CallOff(pending));
        assertThat(bench.query(new DueFor(account("town"), bench.now()))).containsExactly("town");
        bench.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
        assertThat(bench.query(new OrderInTurn(2)).orElseThrow().number()).isEqualTo(pending);
        assertThat(receipt(pending).missing())
                .as("with the holder that came meanwhile")
                .hasSize(3);
        confirmAll("town", "neighbour", "archive");
        assertThat(receipt(pending).isComplete()).isTrue();
    }

    @Test
    void aControllerTheCourtOrAHoldCallsAnOrderOffAndNoOtherAccount() throws ContractRevert {
        Hash bill = register(BILLS);
        long first = erase(bill);
        assertThatThrownBy(() -> bench.call(parent, new CallOff(first))).isInstanceOf(ContractRevert.class);
        bench.call(officer, new CallOff(first));
        assertReverts(CannotCallOff.class, officer, new CallOff(first));
        bench.call(court, new CallOff(erase(bill)));
        decide(new Erase(List.of(bill)));
        long ofGovernors = first + 2;
        assertReverts(CannotCallOff.class, officer, new CallOff(ofGovernors));
        bench.call(court, new SetHold(bill, "case 1", true));
        bench.advance(PERIOD);
        bench.call(parent, new Expire("town"));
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
        bench.advance(PERIOD);
        bench.call(parent, new Expire("town"));
        long ofController = erase(bill);
        decide(new Erase(List.of(bill, erasedMeanwhile)));
        bench.call(officer, new CallOff(ofController));
        assertThat(bench.query(new EntryOf(bill)).orElseThrow().pendingOrders()).containsExactly(ofController + 1);
        bench.advance(PERIOD);
        bench.call(parent, new Expire("town"));
        assertThat(bench.query(new EntryOf(bill)).orElseThrow().erasure()).contains(ofController + 1);
    }

    @Test
    void theGovernorsOrderDoesNotQueueBehindThoseOfAController() throws ContractRevert {
        Hash decoy = register(BILLS);
        Hash bill = register(BILLS);
        erase(decoy);
        decide(new Erase(List.of(bill)));
        bench.advance(PERIOD);

        bench.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
        bench.call(parent, new Expire("town"));
        assertThat(isErased(decoy)).isTrue();
    }

    @Test
    void anOrderOfTheGovernorsThatStillWaitsDelaysNoneThatIsDue() throws ContractRevert {
        Hash due = register(BILLS);
        Hash waiting = register(BILLS);
        erase(due);
        bench.advance(PERIOD);
        decide(new Erase(List.of(waiting)));

        bench.call(parent, new Expire("town"));
        assertThat(isErased(due)).isTrue();
        assertThat(isErased(waiting)).isFalse();
    }

    @Test
    void aHoldCallsOffTheOrdersOfBothTheControllerAndTheGovernors() throws ContractRevert {
        Hash bill = register(BILLS);
        long ofController = erase(bill);
        decide(new Erase(List.of(bill)));
        bench.call(court, new SetHold(bill, "case 1", true));
        assertThat(receipt(ofController).order().status()).isEqualTo(OrderStatus.CALLED_OFF);
        assertThat(receipt(ofController + 1).order().status()).isEqualTo(OrderStatus.CALLED_OFF);
    }

    private long revisionsOf(String node) throws ContractRevert {
        return bench.query(new DutiesOf(account(node))).revisions();
    }

    @Test
    void aNodeRereadsTheRegisterOnlyForAClassThatItHasGainedWithItsConsent() throws ContractRevert {
        long ofNeighbour = revisionsOf("neighbour");
        long ofArchive = revisionsOf("archive");
        setClass(NOTES, 1);
        setClass(new DataClass("town", "new"), 0);
        checkIn("town", "town", "archive");
        bench.call(officer, new SetClass(NOTES, 365, 1, List.of(key("town"), key("archive"))));
        assertThat(revisionsOf("neighbour")).isEqualTo(ofNeighbour);
        bench.call(officer, new SetClass(NOTES, 365, 1, List.of(key("town"), key("neighbour"))));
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
        assertReverts(TooSoon.class, officer, new KeepUntil(bill, bench.now()));
        setClass(BILLS, 1);
        assertThat(bench.events()).contains(new CallOffShortened(BILLS, 1));
        setClass(BILLS, 0);
        assertReverts(TooSoon.class, officer, new KeepUntil(bill, bench.now().plusSeconds(7_200)));
        assertThat(receipt(erase(bill)).order().dueAt()).isAfter(bench.now().plus(PERIOD.minusMinutes(1)));
        bench.advance(PERIOD);
        assertThat(receipt(erase(register(BILLS))).order().status()).isEqualTo(OrderStatus.IN_FORCE);
    }

    private Optional<Instant> lastShortening(String organisation) {
        Map<Bytes, Bytes> state = bench.state(AttachmentsContract.ID);
        return Acts.lastShortening(key -> Optional.ofNullable(state.get(key)), organisation);
    }

    @Test
    void aShorteningIsNotedForThoseWhoWatchThePeriod() throws ContractRevert {
        Hash bill = register(BILLS);
        bench.call(officer, new KeepUntil(bill, bench.now().plus(TERM.plusDays(1))));
        bench.call(officer, new KeepUntil(register(NOTES), bench.now()));
        assertThat(lastShortening("town")).isEmpty();

        List<PublicKey> holders = List.of(key("town"), key("neighbour"));
        List<Call<?>> shortenings = List.of(
                new KeepUntil(bill, bench.now().plus(PERIOD.plusDays(1))),
                new SetClass(BILLS, 1, (int) PERIOD.toHours(), holders),
                new SetClass(BILLS, 1, 0, holders));
        for (Call<?> shortening : shortenings) {
            bench.advance(Duration.ofHours(1));
            Instant before = bench.now();
            bench.call(officer, shortening);
            assertThat(lastShortening("town").orElseThrow()).isAfterOrEqualTo(before);
        }
        assertThat(lastShortening("archive")).isEmpty();
    }

    @Test
    void aTermShorterThanThePeriodErasesNothingWithinIt() throws ContractRevert {
        bench.call(officer, new SetClass(BILLS, 1, 48, List.of(key("town"), key("neighbour"))));
        assertThat(bench.events()).containsExactly(new ClassTermShortened(BILLS, 1));
        Hash bill = register(BILLS);
        bench.advance(PERIOD.minusMinutes(1));
        bench.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isFalse();
        bench.advance(Duration.ofMinutes(1));
        bench.call(parent, new Expire("town"));
        assertThat(isErased(bill)).isTrue();
    }

    @Test
    void termsExpireByOrganisationAndOnlyItsHoldersAreAsked() throws ContractRevert {
        DataClass files = new DataClass("archive", NOTES.name());
        setClass(files, 0);
        checkIn("archive", "archive");
        checkIn("neighbour", "*");
        Hash earlier = register(files, "archive", "neighbour");
        Hash note = register(NOTES);
        bench.advance(Duration.ofDays(366));
        assertThat(bench.query(new DueFor(account("town"), bench.now()))).containsExactly("town");
        assertThat(bench.query(new DueFor(account("neighbour"), bench.now())))
                .containsExactlyInAnyOrder("town", "archive");
        bench.call(parent, new Expire("town"));
        assertThat(isErased(note)).isTrue();
        assertThat(isErased(earlier)).isFalse();
    }
}
