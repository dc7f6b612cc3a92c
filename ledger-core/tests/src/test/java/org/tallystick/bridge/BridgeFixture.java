package org.tallystick.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Fault;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Reason;
import org.tallystick.fixtures.post.Archive;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ForeignLedger;

/** A ledger with an inbox, loaded from its class files, that follows the ledger {@code delft}. */
abstract class BridgeFixture {
    final ContractTestHarness harness = new ContractTestHarness(new Letterbox(), new Archive());
    final AccountId relay = harness.account("relay");
    ForeignLedger delft;

    @BeforeEach
    void registerDelft() throws ContractRevert {
        delft = ForeignLedger.of(harness, relay, "delft", new Outbox());
    }

    static Outbox.Sent letter(long number) {
        return new Outbox.Sent(ContractTestHarness.CHAIN, number);
    }

    static Proven<Outbox.Sent> withProof(Proven<Outbox.Sent> letter, Bytes proof) {
        return new Proven<>(letter.ledger(), letter.event(), letter.index(), proof);
    }

    void receive(Proven<Outbox.Sent> letter) throws ContractRevert {
        harness.call(relay, new Letterbox.Receive(letter));
    }

    void update(ForeignLedger from) throws ContractRevert {
        harness.call(relay, new BridgeContract.Update("delft", from.proveLastBlock(client().epoch())));
    }

    Client client() throws ContractRevert {
        return harness.query(new BridgeContract.ClientOf("delft")).orElseThrow();
    }

    static void assertReverts(Reason reason, ThrowingCallable call) {
        ContractRevert revert = catchThrowableOfType(ContractRevert.class, call);
        assertThat(revert).as("a revert with %s", reason).isNotNull();
        assertThat(revert.reason()).contains(reason);
    }

    static void assertRejected(Fault fault, ThrowingCallable call) {
        assertReverts(new BridgeContract.ProofRejected(fault), call);
    }
}
