package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

/** Proofs as a node makes them; that they are tight is tested beside the engine whose certificates bind. */
@Timeout(30)
class ProveTest {
    private final SoloLedger solo = new SoloLedger();
    private final Ledger ledger = solo.open();
    private final LightClient client = LightClient.of(solo.genesis(), new SequencerEngine()::finalityVerifier)
            .acceptingOneSigner()
            .with(new MockVerifier());
    private final MockSigner alice = MockSigner.numbered(1);
    private final AccountId aliceId = AccountCodec.idOf(alice.publicKey());
    private final AccountId bobId = AccountCodec.idOf(MockSigner.numbered(2).publicKey());
    private final Hash asset = TokenContract.assetId(aliceId, "EUR");

    @AfterEach
    void close() {
        ledger.close();
    }

    private Receipt issue(long amount) throws Exception {
        AccountClient account = ledger.account(alice);
        SubmitResult result = account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", aliceId, amount))
                .get(10, TimeUnit.SECONDS);
        return ((SubmitResult.Final) result).receipt();
    }

    private ProofResult prove(ProofRequest request) throws Exception {
        return ledger.prove(request).get(10, TimeUnit.SECONDS);
    }

    private VerificationResult.Verified proven(ProofRequest request) throws Exception {
        Proof proof = prove(request).resultOrThrow();
        VerificationResult verdict = client.verify(proof.toBytes());
        assertThat(verdict).as(verdict.toString()).isInstanceOf(VerificationResult.Verified.class);
        return (VerificationResult.Verified) verdict;
    }

    @Test
    void everythingThatIsFinalCanBeProven() throws Exception {
        List<Receipt> receipts = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            receipts.add(issue(i));
        }
        for (Receipt receipt : receipts) {
            VerificationResult.Verified verdict = proven(ProofRequest.transaction(receipt.transactionId()));
            assertThat(verdict.proof().subject().height()).isEqualTo(receipt.height());
            assertThat(((Claim.Ended) verdict.proof().claims().get(1)).receipt())
                    .isEqualTo(receipt);
        }
        long head = ledger.head().height();
        for (long height = 0; height <= head; height++) {
            VerificationResult.Verified verdict = proven(ProofRequest.block(height));
            assertThat(ledger.chain()
                            .block(verdict.subject())
                            .get(10, TimeUnit.SECONDS)
                            .orElseThrow()
                            .height())
                    .isEqualTo(height);
        }
        for (long height = 1; height <= head; height++) {
            Proof history = proven(ProofRequest.history(height)).proof();
            assertThat(history.claims())
                    .filteredOn(Claim.Continues.class::isInstance)
                    .hasSize(1);
            assertThat(history.blockAt(height - 1)).isPresent();
            assertThat(history.blockAt(height)).isPresent();
        }
    }

    @Test
    void aValueAndItsAbsenceCanBeProven() throws Exception {
        issue(100);
        issue(11);
        TokenContract token = new TokenContract();
        var balance = new TokenContract.BalanceOf(asset, aliceId);
        ProofRequest request = ProofRequest.answer(token.id(), token.codec().encode(balance));
        assertThat(proven(request).answer(token, balance)).isEqualTo(Amount.of(111));
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(() -> proven(request).answer(token, new TokenContract.BalanceOf(asset, bobId)))
                .withMessageContaining("lacks state values");
        Bytes key = token.balances().stateKey(new TokenContract.Holding(asset, bobId));
        assertThat(held(ProofRequest.value(token.id(), key))).isEmpty();
        assertThat(held(ProofRequest.ledgerValue(StateKeys.account(aliceId)))).isEmpty();
    }

    private Optional<Bytes> held(ProofRequest request) throws Exception {
        return ((Claim.Held) proven(request).proof().claims().get(0)).value();
    }

    @Test
    void whatCannotBeProvenIsRejectedByKind() throws Exception {
        assertThat(prove(ProofRequest.block(0))).isInstanceOf(ProofResult.NotFinalYet.class);
        issue(100);
        assertThat(prove(ProofRequest.block(100))).isInstanceOf(ProofResult.NotFinalYet.class);
        assertThat(prove(ProofRequest.history(100))).isInstanceOf(ProofResult.NotFinalYet.class);
        assertThat(prove(ProofRequest.transaction(asset))).isInstanceOf(ProofResult.Unknown.class);
        assertThat(prove(ProofRequest.block(1).since(1))).isInstanceOf(ProofResult.NotFinalYet.class);
    }

    @Test
    void aClientThatRequiresContinuityAcceptsOneBranchOnly() throws Exception {
        try (Ledger fork = new SoloLedger().open()) {
            for (int i = 1; i <= 4; i++) {
                issue(i);
                fork.account(alice)
                        .callForOutcome(TokenContract.ID, TokenCalls.issue("USD", aliceId, i))
                        .join()
                        .receiptOrThrow();
            }
            Checkpoint known = proven(ProofRequest.block(2)).checkpoint();
            LightClient strict = client.requiringContinuity().movedTo(known);
            for (long height : new long[] {1, 3, 4}) {
                ProofRequest bare = ProofRequest.block(height);
                ProofRequest linked = bare.continuing(known);
                assertThat(strict.verify(prove(linked).resultOrThrow().toBytes()))
                        .isInstanceOf(VerificationResult.Verified.class);
                assertThat(reasonOf(strict, fork.prove(bare).join().resultOrThrow()))
                        .isEqualTo(VerificationResult.Reason.NOT_LINKED);
                assertThat(reasonOf(strict, fork.prove(linked).join().resultOrThrow()))
                        .isEqualTo(VerificationResult.Reason.CONTRADICTION);
            }
            Proof other = fork.prove(ProofRequest.block(4)).join().resultOrThrow();
            List<Claim> realLink = prove(ProofRequest.block(4).continuing(known))
                    .resultOrThrow()
                    .claims();
            Proof forged = new Proof(List.of(), other.attested(), other.certificate(), Optional.empty(), realLink);
            assertThat(reasonOf(strict, forged)).isEqualTo(VerificationResult.Reason.BAD_ANCESTOR);
            assertThat(prove(ProofRequest.block(1).linking(100))).isInstanceOf(ProofResult.NotFinalYet.class);
        }
    }

    @Test
    void aFetcherFollowsOneBranchByDefault() throws Exception {
        try (Ledger fork = new SoloLedger().open()) {
            for (int i = 1; i <= 4; i++) {
                issue(i);
                fork.account(alice)
                        .callForOutcome(TokenContract.ID, TokenCalls.issue("USD", aliceId, i))
                        .join()
                        .receiptOrThrow();
            }
            ProofFetcher fetcher = new ProofFetcher(client);
            assertThat(fetch(fetcher, 2, request -> ledger.prove(request).join()))
                    .isEmpty();
            assertThat(fetch(fetcher, 3, request -> fork.prove(request).join()))
                    .contains(VerificationResult.Reason.CONTRADICTION);
            assertThat(fetch(
                            fetcher, 3, request -> fork.prove(request.linking()).join()))
                    .contains(VerificationResult.Reason.NOT_LINKED);
            assertThat(fetch(fetcher, 3, request -> ledger.prove(request).join()))
                    .isEmpty();
            assertThat(fetch(fetcher, 1, request -> ledger.prove(request).join()))
                    .isEmpty();
        }
    }

    private static Optional<VerificationResult.Reason> fetch(
            ProofFetcher fetcher, long height, Function<ProofRequest, ProofResult> node) throws IOException {
        VerificationResult result = fetcher.fetch(
                trusted -> node.apply(ProofRequest.block(height).continuing(trusted))
                        .resultOrThrow()
                        .toBytes(),
                epoch -> Bytes.EMPTY);
        return result instanceof VerificationResult.Rejected rejected
                ? Optional.of(rejected.reason())
                : Optional.empty();
    }

    @Test
    void aClientNeverVerifiesTwoBlocksOfOneHeight() throws Exception {
        try (Ledger fork = new SoloLedger().open()) {
            for (int i = 1; i <= 5; i++) {
                issue(i);
                fork.account(alice)
                        .callForOutcome(TokenContract.ID, TokenCalls.issue("USD", aliceId, i))
                        .join()
                        .receiptOrThrow();
            }
            Proof other = fork.prove(ProofRequest.block(4)).join().resultOrThrow();
            Proof uncertified = new Proof(List.of(), other.attested(), Bytes.EMPTY, Optional.empty(), List.of());
            assertThat(reasonOf(client, uncertified)).isEqualTo(VerificationResult.Reason.BAD_CERTIFICATE);
            proven(ProofRequest.block(4));

            assertThat(reasonOf(client, other)).isEqualTo(VerificationResult.Reason.CONTRADICTION);
            LightClient advanced = client.movedTo(proven(ProofRequest.block(5)).checkpoint());
            assertThat(reasonOf(advanced, other)).isEqualTo(VerificationResult.Reason.CONTRADICTION);
            assertThat(client.movedTo(fork.governance().checkpoint()).verify(other))
                    .isInstanceOf(VerificationResult.Verified.class);
        }
    }

    private static VerificationResult.Reason reasonOf(LightClient verifier, Proof proof) {
        return ((VerificationResult.Rejected) verifier.verify(proof)).reason();
    }
}
