package org.tallystick.relay;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;

/** A ledger of one node with one governor and a bridge. Its engine's certificates are constants, so a test can forge blocks. */
final class RelayedLedger implements AutoCloseable {
    private static final MockSigner GOVERNOR = MockSigner.numbered(100);

    private final SoloLedger solo = new SoloLedger();
    volatile Ledger ledger;

    RelayedLedger(RecordContract own) {
        Governor governor = new Governor(
                "chair",
                AccountCodec.idOf(GOVERNOR.publicKey()),
                PrivateKey.fromSeed(new byte[32]).publicKey());
        solo.contract(own)
                .contract(new AccessContract())
                .contract(new GovernanceContract())
                .contract(new RegistryContract())
                .contract(new BridgeContract(new SequencerEngine()::finalityVerifier))
                .governance(new Governance(List.of(governor), 1, 1));
        open();
    }

    /** Opens the node, at first or after {@link #close}. */
    void open() {
        ledger = SoloLedger.open(solo.config(), Retention.ALL_BLOCKS);
    }

    <R> R call(Call<R> call) {
        return ledger.account(GOVERNOR).callForOutcome(call).join().resultOrThrow();
    }

    void decide(Call<?>... calls) {
        call(new GovernanceContract.Propose(ledger.governance().proposal(calls)));
    }

    /** Registers a ledger as {@code delft}, as if its checkpoint had an age. */
    void register(RelayedLedger other, Duration age, Duration trustingPeriod) {
        Hash id = call(new BridgeContract.OfferCheckpoint(
                other.ledger.governance().checkpoint().toBytes()));
        decide(new BridgeContract.Register(
                "delft", id, ledger.head().timestamp().minus(age), trustingPeriod));
    }

    BridgeContract.Client client() {
        return ledger.query(new BridgeContract.ClientOf("delft")).join().orElseThrow();
    }

    /** Ends the epoch, and leaves the next without a block. */
    void endEpoch() {
        long epoch = ledger.config().epoch();
        decide(new Change.SetParameters(ledger.config().parameters().toBuilder()
                .maxLanes(100 + (int) epoch)
                .build()));
        await().atMost(EventRelayTest.TIMEOUT).until(() -> ledger.config().epoch() > epoch);
    }

    void send(RelayedLedger to, long... numbers) {
        call(new Outbox.Send(to.ledger.chainId(), LongStream.of(numbers).boxed().toList()));
    }

    long countOf(long number) {
        return ledger.query(new Letterbox.CountOf(number)).join();
    }

    @Override
    public void close() {
        ledger.close();
    }
}
