package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.TrustFile;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Rejected;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.AtomicFiles;

/** A ledger grows to four validators, and its founder continues an early copy of its directory. */
@Timeout(300)
class TrustIT {
    @TempDir
    private static Path temporary;

    private static TrustFile early;
    private static TrustFile current;
    private static Proof saved;
    private static Proof atTheChange;
    private static Proof fresh;
    private static Proof freshOfOldCall;
    private static Proof forged;
    private static Proof forgedLater;
    private static Proof history;
    private static Proof forgedHistory;
    private static Proof forgedHistoryWithoutLink;
    private static VerificationResult savedAtNode;
    private static VerificationResult forgedAtNode;
    private static LightClient ofClosedNode;

    @BeforeAll
    static void growAndForge() throws IOException {
        Tallystick.open(temporary.resolve("first")).close();
        AtomicFiles.copyTree(temporary.resolve("first"), temporary.resolve("copy"));
        Hash call;
        try (Tallystick alone = Tallystick.open(temporary.resolve("first"))) {
            alone.log("orders").append("3 lamps").join();
            saved = entry(alone);
            call = alone.log("orders").get(0).join().orElseThrow().transaction();
            alone.log("orders").append("a chair").join();
            early = alone.trust();
        }
        try (Tallystick copy = Tallystick.open(temporary.resolve("copy"))) {
            copy.log("orders").append("300 lamps").join();
            forged = entry(copy);
            for (int i = 0; i < 40; i++) {
                copy.log("orders").append("more").join();
            }
            forgedLater = entry(copy);
            ProofRequest request = ProofRequest.history(early.checkpoint().height());
            forgedHistory = prove(copy, request);
            forgedHistoryWithoutLink = prove(copy, request.linking(0));
        }
        grow(call);
    }

    private static void grow(Hash call) {
        try (Tallystick first = node("first").listen("127.0.0.1:0").open();
                Tallystick second = join("second", first);
                Tallystick third = join("third", first);
                Tallystick fourth = join("fourth", first)) {
            first.addValidators(second.card(), third.card(), fourth.card()).join();
            atTheChange = entry(first);
            assertThat(first.lightClient().verify(atTheChange)).isInstanceOf(Verified.class);
            first.log("orders").append("a table").join();
            fresh = entry(first);
            freshOfOldCall = prove(first, ProofRequest.transaction(call));
            history = prove(first, ProofRequest.history(early.checkpoint().height()));
            first.log("orders").append("a bed").join();
            first.trust().save(temporary.resolve("kept.json"));
            current = TrustFile.load(temporary.resolve("kept.json"));
            assertThat(current).isEqualTo(first.trust());
            savedAtNode = first.lightClient().verify(saved);
            forgedAtNode = first.lightClient().verify(forged);
            ofClosedNode = first.lightClient();
        }
    }

    private static TallystickBuilder node(String name) {
        return Tallystick.builder(temporary.resolve(name));
    }

    private static Tallystick join(String name, Tallystick peer) {
        return node(name).peers(peer.operations().listenAddress()).join(peer.genesisFile());
    }

    private static Proof entry(Tallystick ledger) {
        return ledger.log("orders").prove(0).join().proof();
    }

    private static Proof prove(Tallystick ledger, ProofRequest request) {
        return ledger.prove(request).join().resultOrThrow();
    }

    private static LightClient trusting(TrustFile file) {
        return file.lightClient(new BftEngine()::finalityVerifier);
    }

    private static void assertRejected(VerificationResult result, Reason reason, String message) {
        assertThat(result).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.reason()).isEqualTo(reason);
            assertThat(rejected.message()).contains(message);
        });
    }

    @Test
    void aGenesisWithOneValidatorVerifiesNothingUnlessOneSignerIsAccepted() {
        Path file = temporary.resolve("first/genesis.json");
        LightClient ofGenesis = LightClient.of(GenesisFile.load(file), new BftEngine()::finalityVerifier);

        for (LightClient client : new LightClient[] {ofGenesis, trusting(TrustFile.load(file))}) {
            assertRejected(client.verify(forged), Reason.ONE_SIGNER, "trust file");
            assertRejected(client.verify(fresh), Reason.ONE_SIGNER, "TrustFile.lightClient");
            assertRejected(client.verify(fresh), Reason.ONE_SIGNER, "LightClient.acceptingOneSigner()");
            assertThat(client.acceptingOneSigner().verify(fresh)).isInstanceOf(Verified.class);
        }
    }

    @Test
    void theCurrentTrustFileRejectsWhatTheFounderSignsAlone() {
        assertRejected(trusting(current).verify(forged), Reason.ONE_SIGNER, "request a new proof");
        assertRejected(trusting(current).acceptingOneSigner().verify(forgedLater), Reason.CONTRADICTION, "former");
    }

    @Test
    void aNewProofVerifiesWithAnyTrustFileEvenOfACallBeforeTheGrowth() {
        for (TrustFile file : new TrustFile[] {early, current}) {
            assertThat(trusting(file).verify(fresh)).isInstanceOf(Verified.class);
            assertThat(trusting(file).verify(freshOfOldCall))
                    .isInstanceOfSatisfying(
                            Verified.class,
                            verified -> assertThat(verified.attestors()).hasSizeGreaterThan(2));
        }
    }

    @Test
    void aSavedProofStaysVerifiableAndIsNotLinked() {
        assertRejected(trusting(current).verify(saved), Reason.ONE_SIGNER, "alone");

        Verified verified = (Verified) trusting(current).acceptingOneSigner().verify(saved);
        assertThat(verified.isLinkedTo(current.checkpoint())).isFalse();
        assertThat(verified.checkpoint()).isEqualTo(current.checkpoint());
        assertRejected(
                trusting(current).acceptingOneSigner().requiringContinuity().verify(saved), Reason.NOT_LINKED, "link");
    }

    @Test
    void theTrustFileOfALedgerWithOneValidatorIsAcceptedAndTheResultNamesIt() {
        Verified verified = (Verified) trusting(early).verify(saved);

        assertThat(verified.attestors()).isEqualTo(early.genesis().validators().validators());
    }

    @Test
    void aNodeComparesAProofWithItsOwnChain() {
        assertThat(savedAtNode).isInstanceOf(Verified.class);
        assertRejected(forgedAtNode, Reason.CONTRADICTION, "two blocks");
        assertThat(ofClosedNode.verify(fresh)).isInstanceOf(Verified.class);
        assertRejected(ofClosedNode.verify(forged), Reason.ONE_SIGNER, "alone");
    }

    @Test
    void aProofOfHistoryNeedsALinkToTheCheckpoint() {
        LightClient auditor = LightClient.at(early.checkpoint(), new BftEngine()::finalityVerifier);

        assertThat(((Verified) auditor.verify(history)).isLinkedTo(early.checkpoint()))
                .isTrue();
        assertRejected(auditor.verify(forgedHistory), Reason.CONTRADICTION, "two blocks");
        assertRejected(auditor.verify(forgedHistoryWithoutLink), Reason.NOT_LINKED, "unchanged");
        assertRejected(trusting(early).verify(forgedHistoryWithoutLink), Reason.NOT_LINKED, "unchanged");
    }

    @Test
    void aTrustFileWithTheCheckpointOfAnotherLedgerIsRefused() {
        try (Tallystick other = Tallystick.open(temporary.resolve("other"))) {
            assertThatThrownBy(() -> new TrustFile(other.genesis(), current.checkpoint()))
                    .hasMessageContaining(
                            "belongs to the ledger " + current.checkpoint().chainId());
        }
    }
}
