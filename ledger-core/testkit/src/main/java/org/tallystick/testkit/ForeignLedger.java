package org.tallystick.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.RecordContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.KeyProofs;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.support.Experimental;

/**
 * Simulates another ledger for a {@link ContractTestHarness}: it emits events on request, and proves them. The harness verifies
 * the proofs as a node does. Its blocks use the harness's clock, and its contracts do not run. Not thread-safe.
 */
@Experimental
public final class ForeignLedger {
    /** How long the harness trusts this ledger after a block. */
    public static final Duration TRUSTING_PERIOD = Duration.ofDays(30);

    private final ContractTestHarness harness;
    private final AccountId relay;
    private final String name;
    private final List<RecordContract> contracts;
    private final ForeignChain chain;

    private ForeignLedger(
            ContractTestHarness harness,
            AccountId relay,
            String name,
            List<RecordContract> contracts,
            ForeignChain chain) {
        this.harness = harness;
        this.relay = relay;
        this.name = name;
        this.contracts = contracts;
        this.chain = chain;
    }

    /**
     * Creates a ledger with four validators, and {@linkplain #register registers} it.
     *
     * @param relay an account that can send on the harness
     * @param contracts the contracts whose events it can emit
     */
    public static ForeignLedger of(
            ContractTestHarness harness, AccountId relay, String name, RecordContract... contracts)
            throws ContractRevert {
        ForeignLedger ledger =
                new ForeignLedger(harness, relay, name, List.of(contracts), new ForeignChain(name, harness.now()));
        ledger.register();
        return ledger;
    }

    /**
     * Registers the current checkpoint through the harness's governance, and proves the schemas. Each of these calls takes a
     * second.
     */
    public void register() throws ContractRevert {
        Hash id = harness.call(
                relay, new BridgeContract.OfferCheckpoint(checkpoint().toBytes()));
        harness.decide(new BridgeContract.Register(name, id, harness.now(), TRUSTING_PERIOD));
        for (RecordContract contract : contracts) {
            harness.call(relay, proveSchema(contract));
        }
    }

    /** The call that proves a contract's schema, in a new block. */
    public BridgeContract.ProveSchema proveSchema(RecordContract contract) throws ContractRevert {
        Bytes key = StateKeys.schema(contract.id(), contract.version());
        Bytes schema = Bytes.utf8(contract.codec().schema().toJson());
        chain.add(harness.now(), Hash.ZERO, KeyProofs.leaf(StateKeys.hash(StateKeys.LEDGER, key), Sha256.hash(schema)));
        Claim held = new Claim.Held(
                StateKeys.LEDGER, key, Optional.of(schema), new KeyProof(new KeyProof.Found(), List.of()));
        return BridgeContract.ProveSchema.of(
                name, contract.id(), contract.version(), prove(chain.nextHeight() - 1, List.of(held)));
    }

    /** The chain id. */
    public Hash chainId() {
        return chain.chainId();
    }

    /** Returns the latest block, with the validators of the next block. */
    public Checkpoint checkpoint() {
        return chain.checkpoint();
    }

    /** Emits an event in a new block, with a proof for the harness's current state. */
    public <E extends Event> Proven<E> emit(E event) throws ContractRevert {
        return emitTogether(List.of(event)).get(0);
    }

    /**
     * Emits and proves several events of one transaction.
     *
     * @throws IllegalArgumentException when none of its contracts has such an event
     */
    public <E extends Event> List<Proven<E>> emitTogether(List<E> events) throws ContractRevert {
        long height = chain.nextHeight();
        Receipt receipt = new Receipt(
                chain.nextTransactionId(),
                height,
                0,
                new Outcome.Succeeded(Bytes.EMPTY),
                0,
                events.stream().map(this::encode).toList(),
                Bytes.wrap(new byte[Receipt.SALT_SIZE]));
        chain.add(harness.now(), ReceiptCodec.leaf(receipt), Hash.ZERO);
        Bytes proof = prove(height, List.of(new Claim.Ended(receipt, List.of())));
        List<Proven<E>> proven = new ArrayList<>();
        for (E event : events) {
            proven.add(new Proven<>(name, event, proven.size(), proof));
        }
        return proven;
    }

    private ContractEvent encode(Event event) {
        return contracts.stream()
                .map(RecordContract::codec)
                .filter(codec -> codec.types().contains(event.getClass()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        name + " has no contract with " + event.getClass().getName()))
                .encode(event);
    }

    /** Returns a new proof of the same event, attested by the validators of the latest block. */
    public <E extends Event> Proven<E> proveAgain(Proven<E> proven) throws ContractRevert, MalformedException {
        Proof old = Proof.read(proven.proof());
        return new Proven<>(
                name,
                proven.event(),
                proven.index(),
                prove(old.subject().height(), old.claims().subList(0, 1)));
    }

    /** Adds an empty block. */
    public void addBlock() {
        chain.add(harness.now(), Hash.ZERO, Hash.ZERO);
    }

    /** Ends the epoch with a block, and replaces all validators. The harness learns of the change from later proofs. */
    public void changeValidators() {
        chain.endEpoch(harness.now());
    }

    /** Replaces all validators by a recovery, which the harness follows only after {@link #register}. */
    public void recover() {
        chain.recover(harness.now());
    }

    /** Returns the proof file of the latest block, for a client in the given epoch. */
    public Bytes proveLastBlock(long sinceEpoch) throws ContractRevert {
        return chain.prove(chain.nextHeight() - 1, List.of(), sinceEpoch, client().height())
                .toBytes();
    }

    /** Returns a fork with the same history, whose current validators sign different blocks from now on. */
    public ForeignLedger fork() {
        return new ForeignLedger(harness, relay, name, contracts, new ForeignChain(chain));
    }

    private Bytes prove(long height, List<Claim> claims) throws ContractRevert {
        return chain.prove(height, claims, client().epoch(), client().height()).toBytes();
    }

    private BridgeContract.Client client() throws ContractRevert {
        return harness.query(new BridgeContract.ClientOf(name)).orElseThrow();
    }
}
