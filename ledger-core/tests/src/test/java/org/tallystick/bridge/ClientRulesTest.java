package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract.BlockMark;
import org.tallystick.bridge.BridgeContract.ClientFrozen;
import org.tallystick.bridge.BridgeContract.EpochOf;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.bridge.BridgeContract.ReportFork;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.Proven;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ForeignLedger;

class ClientRulesTest extends BridgeFixture {
    private static final Duration MOST_OF_THE_PERIOD = ForeignLedger.TRUSTING_PERIOD.minusDays(1);

    private void report(long epoch, Bytes... proofs) throws ContractRevert {
        harness.call(relay, new ReportFork("delft", epoch, List.of(proofs)));
    }

    @Test
    void theNewValidatorsVouchForOldEventsAndTheRetiredOnesForNothing() throws Exception {
        Proven<Outbox.Sent> old = delft.emit(letter(1));
        ForeignLedger retired = delft.fork();
        delft.changeValidators();
        delft.changeValidators();
        delft.addBlock();
        update(delft);

        assertThat(harness.events()).containsExactly(new BridgeContract.Updated("delft", 2));
        assertRejected(Fault.OTHER_EPOCH, () -> receive(retired.emit(letter(2))));
        assertRejected(Fault.OTHER_EPOCH, () -> receive(old));
        receive(delft.proveAgain(old));
    }

    @Test
    void validatorsRetireWithTheirLastBlockEvenIfTheNextEpochHasNoneYet() throws Exception {
        Proven<Outbox.Sent> old = delft.emit(letter(1));
        ForeignLedger retired = delft.fork();
        Proven<Outbox.Sent> backdated = retired.emit(letter(2));
        harness.skip(1);
        delft.addBlock();
        delft.changeValidators();
        update(delft);

        assertRejected(Fault.CONFLICT, () -> receive(backdated));
        receive(delft.proveAgain(old));
        receive(delft.emit(letter(3)));
        assertThat(client().epoch()).isOne();
    }

    @Test
    void everyProofRenewsTheTrustFromItsBlocksTime() throws Exception {
        harness.advance(MOST_OF_THE_PERIOD);
        Instant emitted = harness.now();
        Proven<Outbox.Sent> older = delft.emit(letter(1));
        harness.skip(60);
        Proven<Outbox.Sent> newer = delft.emit(letter(2));
        harness.skip(60);

        receive(newer);
        receive(older);

        assertThat(client().trustedUntil()).isEqualTo(emitted.plusSeconds(60).plus(ForeignLedger.TRUSTING_PERIOD));
    }

    @Test
    void anExpiredClientAcceptsNothingUntilTheGovernorsRegisterAgain() throws Exception {
        Instant end = client().trustedUntil();
        harness.advanceTo(end);
        Proven<Outbox.Sent> letter = delft.emit(letter(1));

        assertReverts(new BridgeContract.ClientExpired("delft", end), () -> receive(letter));
        assertReverts(new BridgeContract.ClientExpired("delft", end), () -> update(delft));
        delft.register();
        receive(letter);
    }

    @Test
    void aRecoveryNeedsTheDecisionOfThisLedgersGovernors() throws Exception {
        Proven<Outbox.Sent> before = delft.emit(letter(1));
        delft.recover();

        assertRejected(Fault.RECOVERY, () -> update(delft));
        assertRejected(Fault.RECOVERY, () -> receive(delft.emit(letter(2))));
        delft.register();
        receive(delft.proveAgain(before));
    }

    @Test
    void blocksThatARecoveryDroppedCannotFreezeTheNewRegistration() throws Exception {
        ForeignLedger dropped = delft.fork();
        for (int i = 0; i < 5; i++) {
            dropped.addBlock();
        }
        update(dropped);
        report(
                0,
                dropped.fork().emit(letter(1)).proof(),
                dropped.emit(letter(2)).proof());
        delft.recover();

        delft.register();

        harness.skip(60);
        Bytes first = dropped.fork().emit(letter(3)).proof();
        Bytes second = dropped.emit(letter(4)).proof();
        assertRejected(Fault.OTHER_EPOCH, () -> report(0, first, second));
        assertRejected(Fault.OTHER_EPOCH, () -> report(1, first, second));
        receive(delft.emit(letter(5)));
    }

    @Test
    void aBlockFromTheFutureIsRejected() throws Exception {
        ContractTestHarness ahead = new ContractTestHarness();
        ahead.advance(Duration.ofHours(1));
        ForeignLedger sameKeys = ForeignLedger.of(ahead, ahead.account("relay"), "delft");
        sameKeys.addBlock();

        assertRejected(Fault.FROM_THE_FUTURE, () -> update(sameKeys));
    }

    @Test
    void twoBlocksAtOneHeightFreezeTheClient() throws Exception {
        ForeignLedger fork = delft.fork();
        Proven<Outbox.Sent> real = delft.emit(letter(1));
        Proven<Outbox.Sent> forged = fork.emit(letter(2));

        report(0, real.proof(), forged.proof());

        assertThat(harness.events()).containsExactly(new BridgeContract.Frozen("delft", true));
        assertReverts(new ClientFrozen("delft"), () -> receive(real));
        assertReverts(new ClientFrozen("delft"), () -> update(delft));
    }

    @Test
    void oneProofSufficesAgainstABlockThatTheClientTrusts() throws Exception {
        ForeignLedger fork = delft.fork();
        Proven<Outbox.Sent> real = delft.emit(letter(1));
        receive(fork.emit(letter(2)));

        assertRejected(Fault.CONFLICT, () -> receive(real));
        report(0, real.proof());
        assertThat(client().frozen()).isTrue();
    }

    private static Proven<Outbox.Sent> withoutLinks(Proven<Outbox.Sent> letter) throws Exception {
        Proof proof = Proof.read(letter.proof());
        return withProof(
                letter,
                new Proof(
                                proof.steps(),
                                proof.attested(),
                                proof.certificate(),
                                proof.ancestor(),
                                proof.claims().subList(0, 1))
                        .toBytes());
    }

    @Test
    void aHigherEventOfAnotherBranchIsRejectedAndItsProofFreezesTheClient() throws Exception {
        ForeignLedger fork = delft.fork();
        receive(delft.emit(letter(1)));
        fork.addBlock();
        fork.addBlock();
        Proven<Outbox.Sent> forged = fork.emit(letter(2));

        assertRejected(Fault.NOT_LINKED, () -> receive(withoutLinks(forged)));
        assertRejected(Fault.CONFLICT, () -> receive(forged));
        report(0, forged.proof());

        assertThat(client().frozen()).isTrue();
    }

    @Test
    void aLowerEventOfAnotherBranchIsRejected() throws Exception {
        Proven<Outbox.Sent> forged = delft.fork().emit(letter(2));
        for (int i = 0; i < 2 * BridgeContract.MAX_KNOWN_BLOCKS; i++) {
            delft.addBlock();
            update(delft);
        }

        assertRejected(Fault.NOT_LINKED, () -> receive(forged));
        assertThat(client().known()).hasSize(BridgeContract.MAX_KNOWN_BLOCKS);
    }

    @Test
    void aRegistrationInTheSameEpochUnfreezesOnOneBranchUntilTheNextFork() throws Exception {
        ForeignLedger fork = delft.fork();
        fork.addBlock();
        Proven<Outbox.Sent> abandoned = fork.emit(letter(2));
        Proven<Outbox.Sent> real = delft.emit(letter(1));
        report(0, real.proof(), abandoned.proof());

        delft.register();

        assertReverts(new BridgeContract.NoFork(), () -> report(0, real.proof(), abandoned.proof()));
        assertRejected(Fault.CONFLICT, () -> receive(abandoned));
        receive(delft.proveAgain(real));
        report(0, fork.emit(letter(3)).proof());
        assertThat(client().frozen()).isTrue();
    }

    @Test
    void aForkCannotHideBehindValidatorsOfItsOwn() throws Exception {
        ForeignLedger fork = delft.fork();
        delft.addBlock();
        for (int i = 0; i < 3; i++) {
            fork.changeValidators();
        }
        fork.addBlock();
        update(fork);

        report(0, delft.proveLastBlock(0));

        assertThat(client().frozen()).isTrue();
    }

    @Test
    void aRegistrationThatWasProposedBeforeAForkDoesNotEndTheFreeze() throws Exception {
        Hash checkpoint = harness.call(
                relay, new BridgeContract.OfferCheckpoint(delft.checkpoint().toBytes()));
        BridgeContract.Register register =
                new BridgeContract.Register("delft", checkpoint, harness.now(), Duration.ofDays(1));
        AccountId governor = harness.query(new GovernanceContract.Status())
                .governance()
                .governors()
                .get(0)
                .account();
        List<EncodedCall> calls = List.of(EncodedCall.of(new BridgeContract().codec(), register));
        Proposal waiting = Proposal.of(0, harness.now().plusSeconds(600), calls).from(harness.nextHeight() + 1);
        Hash id = harness.call(governor, new GovernanceContract.Propose(waiting));
        ForeignLedger fork = delft.fork();
        report(0, delft.emit(letter(1)).proof(), fork.emit(letter(2)).proof());

        assertThatThrownBy(() -> harness.call(relay, new GovernanceContract.Execute(governor, id)))
                .isInstanceOfSatisfying(
                        ContractRevert.class,
                        revert -> assertThat(revert.code()).isEqualTo("overtaken"));

        harness.decide(register);
        assertThat(client().frozen()).isFalse();
    }

    @Test
    void theBlocksOfOneChainAndUnsignedOnesAreNoEvidence() throws Exception {
        ForeignLedger fork = delft.fork();
        Bytes first = delft.emit(letter(1)).proof();
        delft.changeValidators();
        delft.addBlock();
        update(delft);
        Proof forged = Proof.read(fork.emit(letter(2)).proof());
        Bytes unsigned = new Proof(List.of(), forged.attested(), Bytes.EMPTY, Optional.empty(), List.of()).toBytes();

        assertReverts(new BridgeContract.NoFork(), () -> report(0, first, delft.proveLastBlock(0)));
        assertReverts(new BridgeContract.NoFork(), () -> report(0));
        assertRejected(Fault.INVALID, () -> report(0, first, unsigned));
        assertRejected(Fault.OTHER_EPOCH, () -> report(2, first));
    }

    @Test
    void validatorsOfLongAgoCannotFreezeAClientAndTheirEpochIsForgotten() throws Exception {
        ForeignLedger retired = delft.fork();
        retired.addBlock();
        delft.changeValidators();
        for (int i = 0; i < 3; i++) {
            delft.addBlock();
            update(delft);
            harness.advance(MOST_OF_THE_PERIOD);
        }

        assertRejected(Fault.OTHER_EPOCH, () -> report(0, retired.proveLastBlock(0)));
        delft.changeValidators();
        delft.addBlock();
        update(delft);
        assertThat(harness.query(new EpochOf("delft", 0))).isEmpty();
        assertThat(harness.query(new EpochOf("delft", 1))).isPresent();
    }

    @Test
    void evidenceFromBeforeARegistrationDoesNotFreezeAgain() throws Exception {
        Bytes forged = delft.fork().emit(letter(2)).proof();
        Bytes real = delft.emit(letter(1)).proof();
        report(0, real, forged);
        delft.changeValidators();
        delft.register();

        assertRejected(Fault.OTHER_EPOCH, () -> report(0, real, forged));
        assertRejected(Fault.OTHER_EPOCH, () -> report(1, real, forged));
        receive(delft.emit(letter(3)));
    }

    @Test
    void blocksConflictByHeightTimeOrTheEndOfTheirEpoch() {
        BlockMark block = mark(5, 50, "a", false);
        BlockMark last = mark(5, 50, "a", true);

        assertThat(block.conflictsWith(block)).isFalse();
        assertThat(block.conflictsWith(mark(6, 51, "a", false))).isFalse();
        assertThat(last.conflictsWith(mark(6, 51, "b", false))).isFalse();
        assertThat(block.conflictsWith(mark(5, 51, "a", false))).isTrue();
        assertThat(block.conflictsWith(mark(900, 50, "a", false))).isTrue();
        assertThat(block.conflictsWith(mark(4, 51, "a", false))).isTrue();
        assertThat(mark(6, 51, "a", false).conflictsWith(last)).isTrue();
    }

    private static BlockMark mark(long height, long time, String epoch, boolean endsEpoch) {
        Hash block = Sha256.hash(Bytes.utf8(height + " " + time));
        return new BlockMark(height, block, Instant.ofEpochMilli(time), Sha256.hash(Bytes.utf8(epoch)), endsEpoch);
    }
}
