package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.anchor.AnchorCases.authority;
import static org.tallystick.anchor.AnchorCases.day;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.anchor.AnchorEvidence.WitnessReceipt;
import org.tallystick.anchor.AnchorVerifier.Continuity;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Retention;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

/** Anchors are made by hand here, on a node that prunes, so that each test chooses the days of its stamps. */
@Timeout(120)
class EvidenceFinderTest {
    private static final Signer CHAIR = MockSigner.numbered(1);
    private static final AccountId CHAIR_ID = AccountCodec.idOf(CHAIR.publicKey());
    private static final String STAMPS = "Stamps";
    private static final AnchorVerifier VERIFIER =
            AnchorVerifier.trusting(authority(STAMPS, 0).trust());

    private Ledger ledger = open(1_000);

    /** Every ledger from this method has the same genesis and keys. The mandate is granted in its first block. */
    private static Ledger open(long callsPerDay) {
        Governor chair = new Governor("alone", CHAIR_ID, MockSigner.numbered(2).publicKey());
        SoloLedger solo = new SoloLedger()
                .contract(new GovernanceContract())
                .contract(new AccessContract())
                .contract(new Anchors())
                .governance(new Governance(List.of(chair), 1, 1));
        Ledger opened = SoloLedger.open(solo.config(), Retention.ofBlocks(Retention.MIN_BLOCKS));
        mandate(opened, CHAIR_ID, callsPerDay);
        return opened;
    }

    private static void mandate(Ledger opened, AccountId anchorer, long callsPerDay) {
        AccessContract.Grant mandate = new AccessContract.Grant(
                new AccessContract.Holder(Anchors.ANCHORER, anchorer, AccessContract.EVERYWHERE),
                new AccessContract.Terms(Optional.empty(), Amount.of(callsPerDay)));
        opened.account(CHAIR)
                .callForOutcome(
                        new GovernanceContract.Propose(opened.governance().proposal(mandate)))
                .join()
                .resultOrThrow();
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private <R> R send(Call<R> call) {
        return ledger.account(CHAIR).callForOutcome(call).join().resultOrThrow();
    }

    private long publish() {
        long size = send(new Anchors.Cut());
        Hash root =
                ledger.query(new Anchors.AnchorOf(size)).join().orElseThrow().root();
        send(new Anchors.Publish(size, AnchorCases.noteOf(new HistoryHead(ledger.chainId(), size, root))));
        return size;
    }

    private void witness(long size, String witness, int day) {
        Bytes note =
                ledger.query(new Anchors.AnchorOf(size)).join().orElseThrow().note();
        send(new Anchors.AddReceipt(size, stamp(witness, day, Sha256.hash(note))));
    }

    private long anchor(int day) {
        long size = publish();
        witness(size, STAMPS, day);
        return size;
    }

    private void renew(int day) {
        long count = ledger.query(new Anchors.EntryCount()).join();
        Hash root = ledger.query(new Anchors.PathOf(0, count)).join().root();
        send(new Anchors.Renew(count, stamp(STAMPS, day, root)));
    }

    private static Anchors.Stamp stamp(String witness, int day, Hash digest) {
        FakeTimeStampAuthority authority = authority(witness, day);
        Bytes token = authority.stamp(digest);
        WitnessTrust.Confirmed found =
                (WitnessTrust.Confirmed) authority.trust().check(WitnessTrust.RFC_3161, token, digest);
        return new Anchors.Stamp(WitnessTrust.RFC_3161, witness, found.time(), found.validUntil(), token);
    }

    private Proof prove(ProofRequest request) {
        return ledger.prove(request).join().resultOrThrow();
    }

    private AnchoredProof proofOfHead() {
        return new AnchoredProof(
                prove(ProofRequest.block(ledger.head().height())).toBytes(), Optional.empty());
    }

    private AnchoredProof anchored(AnchoredProof proof) throws MalformedException {
        return proof.with(proof.findAnchor(ledger).orElseThrow());
    }

    private AnchorVerdict verify(AnchoredProof file, int day) {
        LightClient client = LightClient.of(ledger.genesis(), new SequencerEngine()::finalityVerifier)
                .acceptingOneSigner();
        return VERIFIER.verify(
                (Verified) client.verify(file.proof()), file.evidence().orElseThrow(), day(day));
    }

    private void assertWitnessed(AnchoredProof file, int dayOfCheck, int dayOfStamp) {
        assertThat(verify(file, dayOfCheck))
                .isInstanceOfSatisfying(
                        AnchorVerdict.Witnessed.class,
                        witnessed -> assertThat(witnessed.existedBy()).isEqualTo(day(dayOfStamp)));
    }

    private long sizeFor(long height) throws MalformedException {
        return AnchorEvidence.find(ledger, height).orElseThrow().history().size();
    }

    @Test
    void aBlockGetsTheEarliestAnchorThatCoversIt() throws MalformedException {
        long first = anchor(1);
        long second = anchor(2);

        assertThat(List.of(sizeFor(0), sizeFor(first - 1), sizeFor(first), sizeFor(second - 1)))
                .containsExactly(first, first, second, second);
        assertThat(AnchorEvidence.find(ledger, second)).isInstanceOf(Lookup.NotYet.class);
        assertThat(AnchorEvidence.find(ledger, Long.MAX_VALUE)).isInstanceOf(Lookup.NotYet.class);
        assertThatThrownBy(() -> AnchorEvidence.find(ledger, -1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aCheckpointWithoutAReceiptIsNoAnchorAndALateReceiptJoinsItsOwn() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        long first = publish();
        assertThat(proof.findAnchor(ledger)).isInstanceOf(Lookup.NotYet.class);

        witness(first, "Other", 1);
        witness(publish(), "Other", 2);
        witness(first, STAMPS, 3);

        assertThat(proof.findAnchor(ledger).orElseThrow().receipts()).hasSize(2);
        assertWitnessed(anchored(proof), 10, 3);
    }

    @Test
    void aVerifierCanSkipAnAnchorOfUntrustedWitnessesAndThenKeepsTheLaterOne() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        long first = publish();
        witness(first, "Other", 1);
        anchor(2);
        assertThat(verify(anchored(proof), 10)).isInstanceOf(AnchorVerdict.Unconfirmed.class);

        AnchoredProof later =
                proof.with(anchored(proof).findAnchor(ledger, first).orElseThrow());

        assertWitnessed(later, 10, 2);
        assertThat(anchored(later)).isEqualTo(later);
    }

    @Test
    @Tag("slow")
    void anOldProofGetsItsAnchorAndItsRenewalsFromANodeThatHasPrunedTheBlock() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        long size = anchor(10);
        AnchoredProof kept = anchored(proof);
        for (int day = 190; day < 600; day += 100) {
            anchor(day);
            renew(day);
        }
        while (ledger.chain().firstRetained() <= size + 2) {
            send(new Anchors.Cut());
        }

        assertThat(verify(kept, 650)).isInstanceOf(AnchorVerdict.Unconfirmed.class);
        assertWitnessed(anchored(kept), 650, 10);
        assertThat(anchored(proof)).isEqualTo(anchored(kept));
    }

    @Test
    void aRewrittenLedgerDoesNotExtendAnOlderAnchorAndCannotReplaceIt() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        long size = anchor(1);
        AnchoredProof kept = anchored(proof);
        HistoryHead older = kept.evidence().orElseThrow().history();
        assertThat(AnchorVerifier.compare(older, prove(ProofRequest.history(size))))
                .isEqualTo(Continuity.EXTENDED);
        assertThat(AnchorVerifier.compare(older, prove(ProofRequest.history(size + 1))))
                .isEqualTo(Continuity.NOT_SHOWN);
        assertThat(AnchorVerifier.compare(
                        new HistoryHead(Hash.ZERO, size, older.root()), prove(ProofRequest.history(size))))
                .isEqualTo(Continuity.NOT_SHOWN);

        ledger.close();
        ledger = open(2_000);
        anchor(2);

        assertThat(AnchorVerifier.compare(older, prove(ProofRequest.history(size))))
                .isEqualTo(Continuity.DIFFERS);
        assertThat(List.of(proof.findAnchor(ledger), kept.findAnchor(ledger)))
                .allSatisfy(lookup -> assertThatThrownBy(lookup::orElseThrow).hasMessageContaining("keep the file"));
    }

    @Test
    void anAnchorThatTheLedgerDoesNotHaveIsNotReplaced() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        anchor(1);
        AnchorEvidence real = proof.findAnchor(ledger).orElseThrow();
        Bytes note = AnchorCases.noteOf(
                new HistoryHead(ledger.chainId(), real.history().size(), Hash.ZERO));
        AnchoredProof ofLostBranch = proof.with(new AnchorEvidence(note, real.path(), real.receipts(), List.of()));

        assertThat(ofLostBranch.findAnchor(ledger)).isInstanceOf(Lookup.Unavailable.class);
    }

    @Test
    void aLedgerThatHasKeptTheCheckpointButNotItsStampCannotMakeAFileYounger() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        anchor(50);
        AnchorEvidence late = proof.findAnchor(ledger).orElseThrow();
        Bytes token = authority(STAMPS, 1).stamp(Sha256.hash(late.checkpoint()));
        List<WitnessReceipt> early = List.of(new WitnessReceipt(WitnessTrust.RFC_3161, token));
        AnchoredProof kept = proof.with(new AnchorEvidence(late.checkpoint(), late.path(), early, List.of()));

        assertWitnessed(kept, 60, 1);
        assertThat(kept.findAnchor(ledger)).isInstanceOf(Lookup.Unavailable.class);
    }

    @Test
    void aFalseAnchorThatComesFirstSpoilsNoProof() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        send(new Anchors.AddReceipt(publish(), stamp(STAMPS, 1, Hash.ZERO)));
        long unsigned = send(new Anchors.Cut());
        Hash root = ledger.query(new Anchors.AnchorOf(unsigned))
                .join()
                .orElseThrow()
                .root();
        String text = new HistoryHead(ledger.chainId(), unsigned, root).text();
        send(new Anchors.Publish(unsigned, Bytes.utf8(text + "\n— no signature\n")));
        witness(unsigned, STAMPS, 2);
        assertThat(proof.findAnchor(ledger)).isInstanceOf(Lookup.NotYet.class);

        anchor(3);

        assertWitnessed(anchored(proof), 10, 3);
    }

    @Test
    @Tag("slow")
    void aFloodOfFalseRenewalsBuriesNoTrueOne() throws MalformedException {
        AnchoredProof proof = proofOfHead();
        anchor(10);
        Signer attacker = MockSigner.numbered(3);
        mandate(ledger, AccountCodec.idOf(attacker.publicKey()), 1_000);
        for (int i = 0; i < AnchorEvidence.MAX_RENEWALS; i++) {
            Anchors.Stamp invented = new Anchors.Stamp(
                    WitnessTrust.RFC_3161, "invented " + i, day(11), Optional.empty(), Bytes.utf8("false"));
            ledger.account(attacker).call(new Anchors.Renew(1, invented)).join();
        }
        renew(190);
        renew(290);

        assertWitnessed(anchored(proof), 350, 10);
    }

    @Test
    void aNodeThatLacksTheOldHistorySaysSo() {
        anchor(1);
        LedgerChain withoutPaths = stubbing(
                LedgerChain.class, ledger.chain(), "historyPath", CompletableFuture.completedFuture(Optional.empty()));
        Ledger fromSnapshot = stubbing(Ledger.class, ledger, "chain", withoutPaths);

        assertThatThrownBy(AnchorEvidence.find(fromSnapshot, 0)::orElseThrow)
                .hasMessageContaining("started from a snapshot");
    }

    /** A proxy that stubs one method, and delegates the others. */
    private static <T> T stubbing(Class<T> type, T real, String name, Object queryResult) {
        InvocationHandler handler = (proxy, method, arguments) ->
                method.getName().equals(name) ? queryResult : method.invoke(real, arguments);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void aLedgerWithoutTheContractSaysSo() throws MalformedException {
        try (Ledger plain = new SoloLedger().open()) {
            assertThat(AnchorEvidence.find(plain, 0))
                    .isEqualTo(new Lookup.Unavailable("this ledger has no contract anchors, and so no anchors"));
            assertThatThrownBy(proofOfHead().findAnchor(plain)::orElseThrow).hasMessageContaining("is of the ledger");
        }
    }

    @Test
    void thereIsNoPathToARootThatIsNotFinal() {
        long head = ledger.head().height();

        assertThat(ledger.chain().historyPath(0, head).join()).isPresent();
        assertThat(ledger.chain().historyPath(0, head + 100).join()).isEmpty();
        assertThatThrownBy(() -> ledger.chain().historyPath(head, head)).isInstanceOf(IllegalArgumentException.class);
    }
}
